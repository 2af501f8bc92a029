package dev.seedlog.metadata;

import dev.seedlog.metadata.security.QuotaEntity;
import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.metadata.security.SecurityImage;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import dev.seedlog.wire.metadata.ClientQuotaRecord;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveAccessControlEntryRecord;
import dev.seedlog.wire.metadata.RemoveDelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveUserScramCredentialRecord;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import org.pcollections.TreePMap;

/** Applies quota, ACL, credential and delegation token records to a metadata image. */
final class SecurityRecords {

    private SecurityRecords() {
    }

    static SecurityImage apply(SecurityImage security, MetadataRecord record) {
        if (record.value() instanceof ClientQuotaRecord quota) {
            return security.withQuotas(quota(security.quotas(), quota));
        }
        if (record.value() instanceof AccessControlEntryRecord entry) {
            return security.withAcls(security.acls().plus(entry));
        }
        if (record.value() instanceof RemoveAccessControlEntryRecord gone) {
            requireKnown(security.acls().byId().containsKey(gone.id()), "access control entry " + gone.id());
            return security.withAcls(security.acls().minus(gone.id()));
        }
        if (record.value() instanceof UserScramCredentialRecord credential) {
            ScramUser user = new ScramUser(credential.mechanism(), credential.name());
            return security.withScram(security.scram().plus(user, credential));
        }
        if (record.value() instanceof RemoveUserScramCredentialRecord gone) {
            ScramUser user = new ScramUser(gone.mechanism(), gone.name());
            requireKnown(security.scram().containsKey(user), "credential of " + user);
            return security.withScram(security.scram().minus(user));
        }
        if (record.value() instanceof DelegationTokenRecord token) {
            return security.withTokens(security.tokens().plus(token.tokenId(), token));
        }
        if (record.value() instanceof RemoveDelegationTokenRecord gone) {
            return security.withTokens(security.tokens().minus(gone.tokenId()));
        }
        throw new IllegalArgumentException("not a record about security");
    }

    private static TreePMap<QuotaEntity, TreePMap<String, Double>> quota(
            TreePMap<QuotaEntity, TreePMap<String, Double>> quotas, ClientQuotaRecord record) {
        QuotaEntity entity = new QuotaEntity(record.entity());
        TreePMap<String, Double> before = quotas.get(entity);
        if (before == null) {
            before = TreePMap.empty();
        }
        TreePMap<String, Double> after = record.remove() ? before.minus(record.key())
                : before.plus(record.key(), record.value());
        return after.isEmpty() ? quotas.minus(entity) : quotas.plus(entity, after);
    }

    private static void requireKnown(boolean known, String what) {
        if (!known) {
            throw new IllegalArgumentException("there is no " + what);
        }
    }
}
