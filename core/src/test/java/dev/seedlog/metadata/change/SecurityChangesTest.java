package dev.seedlog.metadata.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.RecordApplier;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.security.AclOperation;
import dev.seedlog.metadata.security.AclResource;
import dev.seedlog.metadata.security.ResourceType;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.FeatureLevelRecord;
import dev.seedlog.wire.metadata.RemoveAccessControlEntryRecord;
import dev.seedlog.wire.metadata.RemoveUserScramCredentialRecord;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecurityChangesTest {

    private static final BufferSlice SECRET = BufferSlice.of("secret".getBytes(StandardCharsets.UTF_8));

    private final RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
    private MetadataImage image = applier.apply(MetadataImage.EMPTY, MetadataRecord.of(FeatureLevelRecord.builder()
            .name("kraft.version").featureLevel((short) 1).build()), 0);

    private List<String> changes(List<MetadataRecord> records) {
        MetadataDelta delta = new MetadataDelta(image, applier);
        records.forEach(record -> delta.apply(record, 1));
        image = delta.after();
        List<String> told = new ArrayList<>();
        SecurityChanges.forEachChange(delta, change -> told.add(change.summary()));
        return told;
    }

    private static MetadataRecord acl(int id, AclOperation operation) {
        return MetadataRecord.of(AccessControlEntryRecord.builder().id(new Uuid(0, id))
                .resourceType(ResourceType.TOPIC.code()).resourceName("orders-").patternType(AclResource.PREFIXED)
                .principal("User:alice").host("*").operation((byte) operation.code()).permissionType((byte) 3).build());
    }

    private static MetadataRecord credential(int iterations) {
        return MetadataRecord.of(UserScramCredentialRecord.builder().name("alice").mechanism((byte) 1).salt(SECRET)
                .storedKey(SECRET).serverKey(SECRET).iterations(iterations).build());
    }

    @Test
    void aclsAreDescribedWhenTheyAreCreatedAndDeleted() {
        assertEquals(List.of("ACL created: allow READ on TOPIC orders- (prefixed) to User:alice from host *"),
                changes(List.of(acl(1, AclOperation.READ))));
        assertEquals(List.of("ACL deleted: allow READ on TOPIC orders- (prefixed) to User:alice from host *"),
                changes(List.of(MetadataRecord.of(RemoveAccessControlEntryRecord.builder().id(new Uuid(0, 1))
                        .build()))));
    }

    @Test
    void manyConcurrentChangesAreCounted() {
        List<MetadataRecord> acls = new ArrayList<>();
        for (int i = 1; i <= 1_000; i++) {
            acls.add(acl(i, AclOperation.WRITE));
        }
        List<String> told = changes(acls);
        assertEquals(SecurityChanges.MAX_LINES + 1, told.size());
        assertEquals("ACL: up to 950 more changes in the same update", told.get(SecurityChanges.MAX_LINES));
    }

    @Test
    void credentialsAndTokensAreDescribedWithoutTheirSecrets() {
        assertEquals(List.of("Credential created: SCRAM-SHA-256 of user alice"),
                changes(List.of(credential(4_096))));
        assertEquals(List.of("Credential changed: SCRAM-SHA-256 of user alice"),
                changes(List.of(credential(8_192))));
        assertEquals(List.of("Credential deleted: SCRAM-SHA-256 of user alice",
                "Delegation token created: t1 of User:alice"),
                changes(List.of(MetadataRecord.of(RemoveUserScramCredentialRecord.builder().name("alice")
                        .mechanism((byte) 1).build()), MetadataRecord.of(
                                DelegationTokenRecord.builder().tokenId("t1")
                                        .owner("User:alice").requester("User:alice").renewers(List.of())
                                        .expirationTimestamp(1_000)
                                        .build()))));
    }
}
