package dev.seedlog.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.machine.RecordingReply;
import dev.seedlog.machine.Rejection;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeGroupsResponse;
import dev.seedlog.wire.message.JoinGroupResponse;
import dev.seedlog.wire.message.OffsetDeleteRequest;
import dev.seedlog.wire.message.SyncGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * A scenario with every kind of append that a group causes. It runs once without errors, and then once for each append,
 * which is rejected. Clients and timers retry, and the other results must be the same.
 */
class RejectedAppendTest {

    private static final int NONE = Integer.MAX_VALUE;
    private static final Rejection REJECTED = Rejection.of(ErrorCode.KAFKA_STORAGE_ERROR);

    @TestFactory
    Stream<DynamicTest> aRejectedAppendChangesNothing() {
        Fixture undisturbed = new Fixture(NONE);
        undisturbed.run();
        assertTrue(undisturbed.appends() >= 15, "the scenario has " + undisturbed.appends() + " appends");
        return IntStream.range(0, undisturbed.appends()).mapToObj(append -> DynamicTest.dynamicTest(
                "append " + append + ", " + undisturbed.chapterOf(append), () -> {
                    Fixture disturbed = new Fixture(append);
                    disturbed.run();
                    assertEquals(String.join("\n", undisturbed.events), String.join("\n", disturbed.events));
                }));
    }

    /** The scenario with one rejected append. */
    private static final class Fixture {
        private final GroupScenario scenario = new GroupScenario();
        private final List<String> events = new ArrayList<>();
        private final List<RecordingReply<?>> waiting = new ArrayList<>();
        private final List<String> chapters = new ArrayList<>();

        private Fixture(int rejectedAppend) {
            scenario.log.rejectOnly(rejectedAppend, REJECTED);
        }

        int appends() {
            return scenario.log.appendsAsked();
        }

        String chapterOf(int append) {
            return chapters.get(append);
        }

        void run() {
            Participant ada = scenario.participant("ada");
            Participant bob = scenario.participant("bob").instance("bob-1");
            generation(ada, bob);
            happened("the leader's assignment is appended");

            Participant restarted = scenario.participant("bob").instance("bob-1");
            restarted.hears(ask(restarted::join));
            happened("a static member restarts");

            ask(() -> restarted.committing("orders", 4, ""));
            happened("a member commits an offset");

            ada.leave();
            ask(() -> restarted.leaving(restarted.memberId(), "bob-1"));
            happened("the last member leaves");

            timeouts();
            transactions();
            removals();
        }

        private void timeouts() {
            generation(scenario.participant("ada"));
            scenario.pass(GroupScenario.SESSION_MS + 500);
            happened("the session of the last member expires");

            Participant ada = scenario.participant("ada");
            Participant bob = scenario.participant("bob");
            generation(ada, bob);
            ada.leave();
            heartbeats(bob, GroupScenario.REBALANCE_MS + 500);
            happened("nobody joins within the rebalance timeout");

            Participant eve = scenario.participant("eve");
            join(eve);
            heartbeats(eve, GroupScenario.REBALANCE_MS + 500);
            happened("the only member does not sync within the rebalance timeout");

            generation(ada.memberId("").generation(-1));
            scenario.participant("eve").join();
            ada.leave();
            scenario.pass(GroupScenario.SESSION_MS + 500);
            happened("a pending member does not come back");
        }

        private void transactions() {
            ask(() -> scenario.commitInTransaction(7, "orders", 5));
            happened("a transaction commits an offset");
            scenario.endTransaction(7, true);
            happened("the transaction is committed");

            ask(() -> scenario.commitInTransaction(8, "refunds", 6));
            scenario.deleteTopic("orders", "refunds");
            happened("a topic with an offset is deleted");
            scenario.deleteTopic("refunds", "returns");
            happened("a topic with an offset in an open transaction is deleted");
            scenario.endTransaction(8, true);
            happened("that transaction is committed");
        }

        private void removals() {
            Participant admin = scenario.participant("admin");
            for (String topic : List.of("refunds", "returns", "old")) {
                ask(() -> admin.committing(topic, 7, ""));
                happened("an administrator commits an offset");
            }
            OffsetDeleteRequest request = OffsetDeleteRequest.builder().groupId(GroupScenario.GROUP).topics(List.of(
                    OffsetDeleteRequest.OffsetDeleteRequestTopic.builder().name("refunds").partitions(List.of(
                            OffsetDeleteRequest.OffsetDeleteRequestPartition.builder().partitionIndex(0).build()))
                            .build()))
                    .build();
            ask(() -> scenario.submit(groups -> groups.deleteOffsets(request)));
            happened("an offset is deleted");
            scenario.pass(GroupScenario.RETENTION_MS + 2 * GroupScenario.RETENTION_CHECK_MS);
            happened("offsets and group expire");

            ask(() -> admin.committing("orders", 8, ""));
            happened("somebody commits without a group");
            ask(() -> scenario.submit(groups -> groups.delete(List.of(GroupScenario.GROUP))));
            happened("the group is deleted");
        }

        /** Forms a generation and assigns partitions. The followers send SyncGroup before the leader. */
        private void generation(Participant leader, Participant... followers) {
            join(Stream.concat(Stream.of(leader), Stream.of(followers)).toArray(Participant[]::new));
            List<RecordingReply<SyncGroupResponse>> syncs = new ArrayList<>();
            for (Participant follower : followers) {
                syncs.add(follower.sync());
            }
            waiting.addAll(syncs);
            ask(() -> leader.sync(Map.of(leader, "p0")));
            syncs.forEach(sync -> events.add("assigned: " + !sync.isRejected()));
        }

        private void join(Participant... members) {
            List<RecordingReply<JoinGroupResponse>> joins = new ArrayList<>();
            for (Participant member : members) {
                joins.add(member.joinWithId());
            }
            scenario.pass(3 * GroupScenario.DELAY_MS);
            for (int i = 0; i < members.length; i++) {
                members[i].hears(joins.get(i));
            }
        }

        private void heartbeats(Participant member, long millis) {
            for (long left = millis; left > 0; left -= GroupScenario.SESSION_MS / 2) {
                member.heartbeat();
                scenario.pass(Math.min(left, GroupScenario.SESSION_MS / 2));
            }
        }

        /** Repeats a request whose append was rejected. Until then nothing may have changed. */
        private <A> RecordingReply<A> ask(Supplier<RecordingReply<A>> request) {
            String before = snapshot();
            RecordingReply<A> reply = request.get();
            scenario.settle();
            if (reply.isRejected() && reply.rejection().equals(REJECTED)) {
                assertEquals(before, snapshot());
                reply = request.get();
                scenario.settle();
            }
            return reply;
        }

        private String snapshot() {
            return scenario.describing(GroupScenario.GROUP, false).response() + " " + scenario.committed("orders") + " "
                    + waiting.stream().map(RecordingReply::isDone).toList() + " " + scenario.log.records().size();
        }

        private void happened(String chapter) {
            DescribeGroupsResponse.DescribedGroup group = scenario.describing(GroupScenario.GROUP, false).response();
            events.add(chapter + ": " + group.groupState() + " "
                    + group.members().stream().map(member -> member.clientId() + "="
                            + GroupScenario.text(member.memberAssignment())).toList()
                    + " " + scenario.committed("orders") + " " + scenario.committed("refunds") + ", "
                    + scenario.log.records().size() + " records");
            while (chapters.size() < appends()) {
                chapters.add(chapter);
            }
        }
    }
}
