package dev.seedlog.specs.broker.tenant;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.specs.broker.tenant.ResourceUsage.Resource;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fixed sample of the size sweep. Each of these inputs once exhausted a node's memory or blocked another user. */
@Tag("slow")
class SizeSweepTest {

    private static final List<SizedInput> INPUTS = SizeSweep.inputs();

    @ParameterizedTest
    @ValueSource(strings = {"topic config all keys, longest", "topic config all keys, control characters",
        "OffsetCommit OffsetCommitRequest.groupId, many partitions", "JoinGroup JoinGroupRequest.protocolType"})
    void nodesStayWithinTheirLimits(String name) {
        SizedInput input = INPUTS.stream().filter(each -> each.toString().equals(name)).findFirst().orElseThrow();
        SizeTrial.Result result = SizeTrial.run(input);
        assertTrue(result.copies() > 0);
        assertEquals(List.of(), result.violations(EnumSet.complementOf(EnumSet.of(Resource.CPU))));
    }
}
