package dev.seedlog.group.classic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.wire.coordinator.GroupMetadataValue;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassicGroupTest {

    private static final BufferSlice SUBSCRIPTION = BufferSlice.of(new byte[] {1});
    private static final BufferSlice ASSIGNMENT = BufferSlice.of(new byte[] {2});

    @Test
    void restoresAGroupFromItsRecord() {
        for (int rebalanceTimeoutMs : new int[] {-1, 9_000}) {
            ClassicGroup group = new ClassicGroup("g", 0);
            group.install(GroupMetadataValue.builder().protocolType("consumer").generation(4).protocol("range")
                    .leader("a").members(List.of(GroupMetadataValue.MemberMetadata.builder().memberId("a").clientId("c")
                            .clientHost("/h").sessionTimeout(7_000).rebalanceTimeout(rebalanceTimeoutMs)
                            .subscription(SUBSCRIPTION).assignment(ASSIGNMENT).build()))
                    .build());
            Member member = group.member("a");

            assertEquals(GroupState.STABLE, group.state());
            assertEquals(rebalanceTimeoutMs < 0 ? 7_000 : 9_000, member.rebalanceTimeoutMs());
            assertEquals(SUBSCRIPTION, member.metadata("range"));
            assertEquals(ASSIGNMENT, member.assignment());
        }
    }
}
