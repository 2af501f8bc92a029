package dev.seedlog.metadata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.feature.MetadataVersion;
import dev.seedlog.metadata.feature.SupportedFeatures;
import dev.seedlog.metadata.feature.UnsupportedFeatureException;
import dev.seedlog.metadata.storage.DirectoryIds;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.metadata.BrokerRegistrationChangeRecord;
import dev.seedlog.wire.metadata.ClearElrRecord;
import dev.seedlog.wire.metadata.ConfigRecord;
import dev.seedlog.wire.metadata.FenceBrokerRecord;
import dev.seedlog.wire.metadata.PartitionChangeRecord;
import dev.seedlog.wire.metadata.PartitionRecord;
import dev.seedlog.wire.metadata.ProducerIdsRecord;
import dev.seedlog.wire.metadata.RegisterBrokerRecord;
import dev.seedlog.wire.metadata.RemoveAccessControlEntryRecord;
import dev.seedlog.wire.metadata.RemoveTopicRecord;
import dev.seedlog.wire.metadata.RemoveUserScramCredentialRecord;
import dev.seedlog.wire.metadata.TopicRecord;
import dev.seedlog.wire.metadata.UnregisterBrokerRecord;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordApplierTest {

    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid OTHER = new Uuid(2, 2);

    private final RecordApplier applier = new RecordApplier(SupportedFeatures.CURRENT);
    private MetadataImage image = MetadataImage.EMPTY;

    @Test
    void leaderChangesRaiseTheLeaderEpochAndAllChangesThePartitionEpoch() {
        orders();
        apply(PartitionChangeRecord.builder().topicId(ORDERS).partitionId(0).leader(2).build());
        PartitionImage afterLeader = image.topics().partition(ORDERS, 0);
        apply(PartitionChangeRecord.builder().topicId(ORDERS).partitionId(0).isr(IntList.of(2)).build());
        PartitionImage afterIsr = image.topics().partition(ORDERS, 0);

        assertEquals(List.of(2, 6, 11), List.of(afterLeader.leader(), afterLeader.leaderEpoch(),
                afterLeader.partitionEpoch()));
        assertEquals(List.of(2, 6, 12), List.of(afterIsr.leader(), afterIsr.leaderEpoch(), afterIsr.partitionEpoch()));
        assertEquals(IntList.of(1, 2), afterLeader.isr());
        assertEquals(IntList.of(2), afterIsr.isr());
    }

    @Test
    void directoriesThatWereNeverSetAreUnknown() {
        orders();

        assertEquals(List.of(DirectoryIds.MIGRATING, DirectoryIds.MIGRATING),
                image.topics().partition(ORDERS, 0).assignment().directories());
        rejected("2 replicas have 1 directories", PartitionRecord.builder().topicId(ORDERS).partitionId(1)
                .replicas(IntList.of(1, 2)).isr(IntList.of(1)).leader(1).directories(List.of(OTHER)).build());
    }

    @Test
    void removingATopicRemovesItsConfiguration() {
        orders();
        apply(ConfigRecord.builder().resourceType(ConfigResource.TOPIC).resourceName("orders").name("retention.ms")
                .value("1").build());
        apply(RemoveTopicRecord.builder().topicId(ORDERS).build());

        assertNull(image.topics().topic("orders"));
        assertNull(image.topics().topic(ORDERS));
        assertEquals(ConfigsImage.EMPTY, image.configs());
    }

    @Test
    void aValueOfNullDeletesAConfiguration() {
        apply(ConfigRecord.builder().resourceType(ConfigResource.BROKER).resourceName("1").name("k").value("v")
                .build());
        assertEquals("v", image.configs().value(ConfigResource.broker(1), "k"));
        apply(ConfigRecord.builder().resourceType(ConfigResource.BROKER).resourceName("1").name("k").value(null)
                .build());

        assertEquals(MetadataImage.EMPTY, image);
    }

    @Test
    void clearingAllElrsChangesOnlyPartitionsWithAnElr() {
        orders();
        apply(PartitionChangeRecord.builder().topicId(ORDERS).partitionId(0).eligibleLeaderReplicas(IntList.of(2))
                .build());
        PartitionImage before = image.topics().partition(ORDERS, 0);
        apply(ClearElrRecord.builder().topicName("").build());
        PartitionImage after = image.topics().partition(ORDERS, 0);

        assertEquals(IntList.empty(), after.elr());
        assertEquals(before.partitionEpoch() + 1, after.partitionEpoch());
        MetadataImage cleared = image;
        apply(ClearElrRecord.builder().topicName("orders").build());
        assertSame(cleared.topics().topic(ORDERS), image.topics().topic(ORDERS));
        rejected("there is no topic nothing", ClearElrRecord.builder().topicName("nothing").build());
    }

    @Test
    void aFinalizedLevelOfZeroRemovesTheFeature() {
        image = apply(ImageSnapshot.feature(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, (short) 1));
        assertTrue(image.features().eligibleLeaderReplicasEnabled());
        image = apply(ImageSnapshot.feature(SupportedFeatures.ELIGIBLE_LEADER_REPLICAS, (short) 0));

        assertEquals(MetadataImage.EMPTY, image);
    }

    @Test
    void aMetadataVersionAboveOursIsRejectedImmediately() {
        UnsupportedFeatureException rejected = assertThrows(UnsupportedFeatureException.class,
                () -> applier.apply(image, ImageSnapshot.feature(MetadataVersion.FEATURE, (short) 34), 4));

        assertTrue(rejected.getMessage().contains("metadata.version=34 (supported here: 7 to 33)"),
                rejected.getMessage());
        assertTrue(rejected.getMessage().contains("offset 4"), rejected.getMessage());
    }

    @Test
    void featuresAboveOursAreAllNamed() {
        for (String feature : List.of("group.version", "metadata.version", "from.the.moon")) {
            image = apply(ImageSnapshot.feature(feature, (short) (feature.startsWith("meta") ? 30 : 2)));
        }
        UnsupportedFeatureException rejected = assertThrows(UnsupportedFeatureException.class,
                () -> image.features().checkSupported(SupportedFeatures.CURRENT));

        assertTrue(Stream.of("from.the.moon=2 (supported here: 0 to 0)", "downgrade --feature group.version=1",
                "disable --feature from.the.moon").allMatch(rejected.getMessage()::contains), rejected.getMessage());
    }

    @Test
    void aRecordThatContradictsTheImageIsRejectedByNameAndOffset() {
        orders();
        broker();
        rejected("topic orders exists", TopicRecord.builder().name("orders").topicId(OTHER).build());
        rejected("is taken by topic orders", TopicRecord.builder().name("others").topicId(ORDERS).build());
        rejected("no topic with id", PartitionRecord.builder().topicId(OTHER).partitionId(0).build());
        rejected("no topic with id", RemoveTopicRecord.builder().topicId(OTHER).build());
        rejected("has no partition 9", PartitionChangeRecord.builder().topicId(ORDERS).partitionId(9).build());
        rejected("leader recovery state 5 is unknown", PartitionChangeRecord.builder().topicId(ORDERS).partitionId(0)
                .leaderRecoveryState((byte) 5).build());
        rejected("broker 8 is not registered", FenceBrokerRecord.builder().id(8).build());
        rejected("has epoch 3, but the record has 4",
                UnregisterBrokerRecord.builder().brokerId(7).brokerEpoch(4).build());
        rejected("fenced is 2", BrokerRegistrationChangeRecord.builder().brokerId(7).brokerEpoch(3).fenced((byte) 2)
                .build());
        rejected("no access control entry", RemoveAccessControlEntryRecord.builder().id(OTHER).build());
        rejected("no credential", RemoveUserScramCredentialRecord.builder().name("u").mechanism((byte) 1).build());
    }

    @Test
    void producerIdsNeverGoBack() {
        apply(ProducerIdsRecord.builder().brokerId(1).brokerEpoch(1).nextProducerId(2000).build());

        rejected("is lower than 2000", ProducerIdsRecord.builder().brokerId(1).brokerEpoch(1).nextProducerId(1000)
                .build());
    }

    @Test
    void aBrokersRegistrationChangesInParts() {
        broker();
        apply(BrokerRegistrationChangeRecord.builder().brokerId(7).brokerEpoch(3).fenced((byte) -1).build());
        assertTrue(image.cluster().isActive(7));
        apply(BrokerRegistrationChangeRecord.builder().brokerId(7).brokerEpoch(3).inControlledShutdown((byte) 1)
                .build());
        assertTrue(image.cluster().broker(7).inControlledShutdown());
        apply(BrokerRegistrationChangeRecord.builder().brokerId(7).brokerEpoch(3).logDirs(List.of(OTHER)).build());

        assertEquals(List.of(OTHER), image.cluster().broker(7).logDirs());
        assertTrue(image.cluster().broker(7).inControlledShutdown());
    }

    private void orders() {
        apply(TopicRecord.builder().name("orders").topicId(ORDERS).build());
        apply(PartitionRecord.builder().topicId(ORDERS).partitionId(0).replicas(IntList.of(1, 2)).isr(IntList.of(1, 2))
                .leader(1).leaderEpoch(5).partitionEpoch(10).build());
    }

    private void broker() {
        apply(RegisterBrokerRecord.builder().brokerId(7).brokerEpoch(3).incarnationId(OTHER).fenced(true).build());
    }

    private void apply(WireMessage record) {
        image = apply(MetadataRecord.of(record));
    }

    private MetadataImage apply(MetadataRecord record) {
        return applier.apply(image, record, 0);
    }

    private void rejected(String why, WireMessage record) {
        MetadataReplayException rejected = assertThrows(MetadataReplayException.class,
                () -> applier.apply(image, MetadataRecord.of(record), 12));
        assertTrue(rejected.getMessage().contains(why), rejected.getMessage());
        assertTrue(rejected.getMessage().contains(record.getClass().getSimpleName() + " at offset 12"),
                rejected.getMessage());
    }
}
