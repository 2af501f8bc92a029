package dev.seedlog.sim.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.LogExtent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.TierEvent;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.sim.model.TraceStep.Action;
import dev.seedlog.wire.IntList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PartitionTraceTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final IntList REPLICAS = IntList.of(1, 2);

    private static PartitionTrace withEmptyFollower() {
        PartitionTrace trace = new PartitionTrace("test", new PartitionTrace.Settings(1, true, false),
                PartitionImage.created(ReplicaAssignment.of(REPLICAS, List.of()), REPLICAS), () -> 0);
        trace.onEvent(2, new ReplicaEvent.BecameFollower(PARTITION, 2, 1, 0, new LogExtent(0, 0, 0)));
        return trace;
    }

    /** Records an empty replica that last followed broker 1, and whose log end offset is 7 after the given events. */
    private static RecordedTrace skipAhead(Event... events) {
        PartitionTrace trace = withEmptyFollower();
        List.of(events).forEach(event -> trace.onEvent(2, event));
        trace.onOffsets(2, 7, 7, Runnable::run);
        return trace.finish().orElseThrow();
    }

    @Test
    void validatesAnEmptyFollowerThatSkipsAheadAsAFetch() {
        RecordedTrace trace = skipAhead(new LogEvent.SkippedAhead(PARTITION, 0, 7));
        assertEquals(List.of(Action.FETCH), trace.steps().stream().map(TraceStep::action).toList());
        assertEquals("", trace.outsideModel());
    }

    /** Seed 41 was rejected for a fetch from a broker that had never started to lead. */
    @Test
    void endsWhenANewLeaderContinuesFromTheRemoteLog() {
        RecordedTrace trace = skipAhead(new TierEvent.ContinuedAfterUploads(PARTITION, 0, 7),
                new LogEvent.SkippedAhead(PARTITION, 0, 7));
        assertEquals(List.of(), trace.steps());
        assertEquals("a new leader that continues from the end of the remote log", trace.outsideModel());
    }

    /** Seed 253 was rejected for an ISR expansion without a fetch. */
    @Test
    void theFetchOfACrashedFollowerMayArriveLater() {
        PartitionTrace trace = withEmptyFollower();
        trace.onProcessEnded(2);
        LogExtent empty = new LogExtent(0, 0, 0);
        trace.onEvent(1, new ReplicaEvent.BecameLeader(PARTITION, 1, 0, empty));
        trace.onEvent(1, new ReplicaEvent.ProposedIsr(PARTITION, 1, List.of(1), List.of(1, 2), empty));
        assertEquals(List.of(Action.POLL, Action.LEAD, Action.POLL, Action.PROPOSE),
                trace.finish().orElseThrow().steps().stream().map(TraceStep::action).toList());
    }

    /** Seed 279 was rejected for a clean crash that lost committed records. */
    @Test
    void endsWhenCorruptionMayHaveLookedLikeATornWrite() {
        PartitionTrace trace = withEmptyFollower();
        trace.onOffsets(2, 7, 7, Runnable::run);
        trace.onSegmentCorrupted(2);
        trace.onProcessEnded(2);
        trace.onRegistered(2, 5);
        assertEquals("a corrupt log", trace.finish().orElseThrow().outsideModel());
    }
}
