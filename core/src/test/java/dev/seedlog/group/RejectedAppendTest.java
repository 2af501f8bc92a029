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
        Story undisturbed = new Story(NONE);
        undisturbed.run();
        assertTrue(undisturbed.appends() >= 15, "the scenario has " + undisturbed.appends() + " appends");
        return IntStream.range(0, undisturbed.appends()).mapToObj(append -> DynamicTest.dynamicTest(
                "append " + append + ", " + undisturbed.chapterOf(append), () -> {
                    Story disturbed = new Story(append);
                    disturbed.run();
                    assertEquals(String.join("\n", undisturbed.events), String.join("\n", disturbed.events));
                }));
    }

    /** The scenario with one rejected append. */
    private static final class Story {
        private final GroupStory story = new GroupStory();
        private final List<String> events = new ArrayList<>();
        private final List<RecordingReply<?>> waiting = new ArrayList<>();
        private final List<String> chapters = new ArrayList<>();

        private Story(int rejectedAppend) {
            story.log.rejectOnly(rejectedAppend, REJECTED);
        }

        int appends() {
            return story.log.appendsAsked();
        }

        String chapterOf(int append) {
            return chapters.get(append);
        }

        void run() {
            Participant ada = story.participant("ada");
            Participant bob = story.participant("bob").instance("bob-1");
            generation(ada, bob);
            happened("the leader's assignment is appended");

            Participant restarted = story.participant("bob").instance("bob-1");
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
            generation(story.participant("ada"));
            story.pass(GroupStory.SESSION_MS + 500);
            happened("the session of the last member expires");

            Participant ada = story.participant("ada");
            Participant bob = story.participant("bob");
            generation(ada, bob);
            ada.leave();
            heartbeats(bob, GroupStory.REBALANCE_MS + 500);
            happened("nobody joins within the rebalance timeout");

            Participant eve = story.participant("eve");
            join(eve);
            heartbeats(eve, GroupStory.REBALANCE_MS + 500);
            happened("the only member does not sync within the rebalance timeout");

            generation(ada.memberId("").generation(-1));
            story.participant("eve").join();
            ada.leave();
            story.pass(GroupStory.SESSION_MS + 500);
            happened("a pending member does not come back");
        }

        private void transactions() {
            ask(() -> story.commitInTransaction(7, "orders", 5));
            happened("a transaction commits an offset");
            story.endTransaction(7, true);
            happened("the transaction is committed");

            ask(() -> story.commitInTransaction(8, "refunds", 6));
            ask(() -> story.deleteTopic("orders", "refunds"));
            happened("a topic with an offset is deleted");
            ask(() -> story.deleteTopic("refunds", "returns"));
            happened("a topic with an offset in an open transaction is deleted");
            story.endTransaction(8, true);
            happened("that transaction is committed");
        }

        private void removals() {
            Participant admin = story.participant("admin");
            for (String topic : List.of("refunds", "returns", "old")) {
                ask(() -> admin.committing(topic, 7, ""));
                happened("an administrator commits an offset");
            }
            OffsetDeleteRequest request = OffsetDeleteRequest.builder().groupId(GroupStory.GROUP).topics(List.of(
                    OffsetDeleteRequest.OffsetDeleteRequestTopic.builder().name("refunds").partitions(List.of(
                            OffsetDeleteRequest.OffsetDeleteRequestPartition.builder().partitionIndex(0).build()))
                            .build()))
                    .build();
            ask(() -> story.submit(groups -> groups.deleteOffsets(request)));
            happened("an offset is deleted");
            story.pass(GroupStory.RETENTION_MS + 2 * GroupStory.RETENTION_CHECK_MS);
            happened("offsets and group expire");

            ask(() -> admin.committing("orders", 8, ""));
            happened("somebody commits without a group");
            ask(() -> story.submit(groups -> groups.delete(List.of(GroupStory.GROUP))));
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
            story.pass(3 * GroupStory.DELAY_MS);
            for (int i = 0; i < members.length; i++) {
                members[i].hears(joins.get(i));
            }
        }

        private void heartbeats(Participant member, long millis) {
            for (long left = millis; left > 0; left -= GroupStory.SESSION_MS / 2) {
                member.heartbeat();
                story.pass(Math.min(left, GroupStory.SESSION_MS / 2));
            }
        }

        /** Repeats a request whose append was rejected. Until then nothing may have changed. */
        private <A> RecordingReply<A> ask(Supplier<RecordingReply<A>> request) {
            String before = snapshot();
            RecordingReply<A> reply = request.get();
            story.settle();
            if (reply.isRejected() && reply.rejection().equals(REJECTED)) {
                assertEquals(before, snapshot());
                reply = request.get();
                story.settle();
            }
            return reply;
        }

        private String snapshot() {
            return story.describing(GroupStory.GROUP, false).response() + " " + story.committed("orders") + " "
                    + waiting.stream().map(RecordingReply::isDone).toList() + " " + story.log.records().size();
        }

        private void happened(String chapter) {
            DescribeGroupsResponse.DescribedGroup group = story.describing(GroupStory.GROUP, false).response();
            events.add(chapter + ": " + group.groupState() + " "
                    + group.members().stream().map(member -> member.clientId() + "="
                            + GroupStory.text(member.memberAssignment())).toList()
                    + " " + story.committed("orders") + " " + story.committed("refunds") + ", "
                    + story.log.records().size() + " records");
            while (chapters.size() < appends()) {
                chapters.add(chapter);
            }
        }
    }
}
