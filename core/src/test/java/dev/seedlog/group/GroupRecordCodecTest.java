package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.group.machine.GroupRecordCodec;
import dev.seedlog.group.offsets.CommittedOffset;
import dev.seedlog.group.offsets.OffsetStore;
import dev.seedlog.wire.UnsupportedVersionException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.coordinator.CoordinatorRecordType;
import dev.seedlog.wire.coordinator.GroupMetadataKey;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import dev.seedlog.wire.coordinator.OffsetCommitKey;
import dev.seedlog.wire.coordinator.OffsetCommitValue;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

class GroupRecordCodecTest {

    private static final GroupRecordCodec CODEC = new GroupRecordCodec();

    private static final OffsetCommitKey OFFSET_KEY =
            OffsetCommitKey.builder().group("g").topic("t").partition(3).build();

    @Test
    void offsetsOfAllVersionsAreRead() {
        for (short version = 0; version <= 4; version++) {
            OffsetCommitValue value = OffsetCommitValue.builder().offset(9).metadata("m").commitTimestamp(5).build();
            GroupRecord record = CODEC.read(numbered(1, OFFSET_KEY, 0), numbered(version, value, version));
            assertEquals(OFFSET_KEY, record.key());
            assertEquals(new CommittedOffset(9, -1, "m", 5, CommittedOffset.NO_EXPIRY, Uuid.ZERO),
                    CommittedOffset.of((OffsetCommitValue) record.value()), "version " + version);
        }
    }

    @Test
    void groupsOfAllVersionsAreRead() {
        for (short version = 0; version <= 4; version++) {
            GroupMetadataValue value = GroupMetadataValue.builder().protocolType("consumer").generation(4)
                    .protocol("range").leader("a").members(List.of(GroupMetadataValue.MemberMetadata.builder()
                            .memberId("a").clientId("c").clientHost("/h").sessionTimeout(7_000)
                            .rebalanceTimeout(version == 0 ? -1 : 9_000).subscription(GroupScenario.bytes("s"))
                            .assignment(GroupScenario.bytes("x")).build()))
                    .build();
            GroupRecord record = CODEC.read(
                    numbered(2, GroupMetadataKey.builder().group("g").build(), 0), numbered(version, value, version));
            GroupMetadataValue.MemberMetadata member = ((GroupMetadataValue) record.value()).members().get(0);
            assertEquals(7_000, member.sessionTimeout());
            assertEquals(version == 0 ? -1 : 9_000, member.rebalanceTimeout());
            assertEquals("s", GroupScenario.text(member.subscription()));
            assertEquals("x", GroupScenario.text(member.assignment()));
        }
    }

    @Test
    void rejectsValuesOfUnknownVersions() {
        BufferSlice later = BufferSlice.of(new byte[] {0, 5, 0, 0, 0, 0, 0, 0, 0, 0, 0});
        assertThrows(UnsupportedVersionException.class,
                () -> CODEC.read(numbered(1, OFFSET_KEY, 0), later));
    }

    @Test
    void ignoresKeysOfOtherTypes() {
        assertNull(CODEC.read(BufferSlice.of(new byte[] {0, 99}), null));
    }

    /** Each deletion of a consumer group writes one, so a load must not warn of it. */
    @Test
    void readsTheTombstoneOfARecordThatOnlyKafkaWrites() {
        assertEquals(CoordinatorRecordType.CONSUMER_GROUP_PARTITION_METADATA,
                CODEC.read(BufferSlice.of(new byte[] {0, 4, 0, 1, 'g'}), null).type());
    }

    @Test
    void keysOfTheFirstVersionAreTheSameKeys() {
        assertEquals(CoordinatorRecordType.OFFSET_COMMIT,
                CODEC.read(numbered(0, OFFSET_KEY, 0), null).type());
    }

    @Test
    void explicitExpiryRoundTrips() {
        CommittedOffset offset = new CommittedOffset(9, -1, "m", 5, 77, Uuid.ZERO);
        GroupRecord again = GroupScenario.reread(OffsetStore.record("g", "t", 3, offset));
        assertEquals(offset, CommittedOffset.of((OffsetCommitValue) again.value()));
    }

    @Test
    void theTopicIdOfAnOffsetRoundTrips() {
        CommittedOffset offset = new CommittedOffset(9, 2, "m", 5, CommittedOffset.NO_EXPIRY, new Uuid(1, 2));
        GroupRecord again = GroupScenario.reread(OffsetStore.record("g", "t", 3, offset));
        assertEquals(offset, CommittedOffset.of((OffsetCommitValue) again.value()));
    }

    private static BufferSlice numbered(int number, WireMessage message, int version) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(buffer, 0);
        out.writeInt16((short) number);
        message.write(out, (short) version);
        return BufferSlice.of(new BufferSlice(buffer, 0, out.sizeBytes()).toByteArray());
    }
}
