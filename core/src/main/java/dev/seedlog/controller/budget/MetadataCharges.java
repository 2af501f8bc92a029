package dev.seedlog.controller.budget;

import static java.util.Objects.requireNonNull;

import dev.seedlog.machine.StateBudget;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.StorageRecords;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.metadata.security.SecurityImage;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import dev.seedlog.wire.metadata.ClientQuotaRecord;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.RemoveAccessControlEntryRecord;
import dev.seedlog.wire.metadata.RemoveDelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.RemoveUserScramCredentialRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Computes how much a metadata record adds to or frees from each size-limited category of metadata
 * ({@link MetadataAccount}). Sizes are estimates of heap usage. They do not depend on leaders, ISRs or registrations,
 * so routine cluster activity never consumes the budget.
 */
final class MetadataCharges {
    private static final int ENTRY_BYTES = 256;
    /** The additional heap usage of an ACL's entry in the index by principal and host. */
    private static final int ACL_INDEX_BYTES = 96;
    private static final int REPLICA_BYTES = 48;
    private static final int ADDED = 1;
    private static final int REMOVED = -1;

    private final MetadataImage image;
    private final ObjLongConsumer<MetadataAccount> charges;

    private MetadataCharges(MetadataImage image, ObjLongConsumer<MetadataAccount> charges) {
        this.image = image;
        this.charges = charges;
    }

    /** The change of each account if a record is applied to an image; negative if the account shrinks. */
    static Map<MetadataAccount, Long> of(MetadataImage image, MetadataRecord record) {
        Map<MetadataAccount, Long> sums = new TreeMap<>();
        forEach(image, record, (account, size) -> sums.merge(account, size, Long::sum));
        return sums;
    }

    /** Like {@link #of}, but an account's change may be reported in several parts. */
    static void forEach(MetadataImage image, MetadataRecord record, ObjLongConsumer<MetadataAccount> consumer) {
        MetadataCharges charges = new MetadataCharges(image, consumer);
        charges.chargeTopics(record.value());
        charges.chargeSecurity(record.value());
    }

    private void chargeTopics(WireMessage record) {
        TopicsImage topics = image.topics();
        if (record instanceof TopicRecord created) {
            topic(ADDED, created.name());
        } else if (record instanceof PartitionRecord created) {
            replace(topics.partition(created.topicId(), created.partitionId()), created.replicas());
        } else if (record instanceof PartitionChangeRecord change && change.replicas() != null) {
            replace(topics.partition(change.topicId(), change.partitionId()), change.replicas());
        } else if (record instanceof RemoveTopicRecord removed && topics.topic(removed.topicId()) != null) {
            TopicImage topic = requireNonNull(topics.topic(removed.topicId()));
            ConfigResource resource = ConfigResource.topic(topic.name());
            topic(REMOVED, topic.name());
            topic.partitions().values().forEach(partition -> partition(REMOVED, partition.replicas()));
            image.configs().of(resource).forEach((key, value) -> config(REMOVED, resource, key, value));
        } else if (record instanceof ConfigRecord config && !StorageRecords.includes(config)) {
            ConfigResource resource = new ConfigResource(config.resourceType(), config.resourceName());
            config(REMOVED, resource, config.name(), image.configs().value(resource, config.name()));
            config(ADDED, resource, config.name(), config.value());
        }
    }

    private void chargeSecurity(WireMessage record) {
        SecurityImage security = image.security();
        if (record instanceof AccessControlEntryRecord acl) {
            acl(REMOVED, security.acls().byId().get(acl.id()));
            acl(ADDED, acl);
        } else if (record instanceof RemoveAccessControlEntryRecord removed) {
            acl(REMOVED, security.acls().byId().get(removed.id()));
        } else if (record instanceof UserScramCredentialRecord credential) {
            credential(REMOVED, security.scram().get(new ScramUser(credential.mechanism(), credential.name())));
            credential(ADDED, credential);
        } else if (record instanceof RemoveUserScramCredentialRecord removed) {
            credential(REMOVED, security.scram().get(new ScramUser(removed.mechanism(), removed.name())));
        } else if (record instanceof DelegationTokenRecord token) {
            token(REMOVED, security.tokens().get(token.tokenId()));
            token(ADDED, token);
        } else if (record instanceof RemoveDelegationTokenRecord removed) {
            token(REMOVED, security.tokens().get(removed.tokenId()));
        } else if (record instanceof ClientQuotaRecord quota) {
            quota(quota);
        }
    }

    private void topic(int sign, String name) {
        charges.accept(MetadataAccount.TOPICS, sign * entryBytes(name));
    }

    private void replace(@Nullable PartitionImage before, IntList replicas) {
        if (before != null) {
            partition(REMOVED, before.replicas());
        }
        partition(ADDED, replicas);
    }

    private void partition(int sign, IntList replicas) {
        charges.accept(MetadataAccount.TOPICS, sign * (ENTRY_BYTES + (long) REPLICA_BYTES * replicas.size()));
        for (int broker : replicas) {
            charges.accept(MetadataAccount.replicasOf(broker), sign);
        }
    }

    private void config(int sign, ConfigResource resource, String key, @Nullable String value) {
        if (value != null) {
            boolean isOfUsers = resource.type() == ConfigResource.TOPIC || resource.type() == ConfigResource.GROUP;
            charges.accept(isOfUsers ? MetadataAccount.TOPICS : MetadataAccount.ADMIN,
                    sign * entryBytes(resource.name(), key, value));
        }
    }

    private void acl(int sign, @Nullable AccessControlEntryRecord acl) {
        if (acl != null) {
            charges.accept(MetadataAccount.ADMIN,
                    sign * (ACL_INDEX_BYTES + entryBytes(acl.resourceName(), acl.principal(), acl.host())));
        }
    }

    private void credential(int sign, @Nullable UserScramCredentialRecord credential) {
        if (credential != null) {
            charges.accept(MetadataAccount.ADMIN, sign * (entryBytes(credential.name())
                    + credential.salt().lengthBytes() + credential.storedKey().lengthBytes()
                    + credential.serverKey().lengthBytes()));
        }
    }

    private void token(int sign, @Nullable DelegationTokenRecord token) {
        if (token != null) {
            long sizeBytes = entryBytes(token.tokenId(), token.owner(), token.requester())
                    + token.renewers().stream().mapToLong(StateBudget::sizeBytes).sum();
            charges.accept(MetadataAccount.TOKENS, sign * sizeBytes);
            charges.accept(new MetadataAccount(MetadataAccount.Kind.OWNER_TOKENS, token.owner()), sign * sizeBytes);
        }
    }

    private void quota(ClientQuotaRecord quota) {
        Map<String, Double> before = image.security().quotas().get(new QuotaEntity(quota.entity()));
        int sign = (quota.remove() ? 0 : ADDED) + (before != null && before.containsKey(quota.key()) ? REMOVED : 0);
        charges.accept(MetadataAccount.ADMIN, sign * (entryBytes(quota.key())
                + quota.entity().stream().mapToLong(part -> StateBudget.sizeBytes(part.entityName())).sum()));
    }

    private static long entryBytes(String... texts) {
        long sizeBytes = ENTRY_BYTES;
        for (String text : texts) {
            sizeBytes += StateBudget.sizeBytes(text);
        }
        return sizeBytes;
    }
}
