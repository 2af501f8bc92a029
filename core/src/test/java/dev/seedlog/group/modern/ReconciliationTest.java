package dev.seedlog.group.modern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Visits every reachable state of a small group: all targets, all orders of heartbeats, revocations and departures,
 * with and without lost responses and lists of owned partitions. Sets of partitions are bit masks.
 */
class ReconciliationTest {

    /** A member as the coordinator sees it, and as it sees itself. */
    private record Member(CurrentAssignment<String> current, int target, int told, int owned) {
        static final Member NEW = new Member(CurrentAssignment.none(), 0, 0, 0);
    }

    /** The target epoch is always 2, and all earlier epochs are 1: only their order matters. */
    private record State(List<Member> members) {
        State with(int index, Member member) {
            List<Member> next = new ArrayList<>(members);
            next.set(index, member);
            return new State(next);
        }
    }

    @Test
    void twoMembersWithTwoPartitions() {
        explore(2, 2);
    }

    @Test
    @Tag("slow")
    void oneMoreMemberOrPartition() {
        explore(2, 3);
        explore(3, 2);
    }

    private static void explore(int members, int partitions) {
        State first = new State(Collections.nCopies(members, Member.NEW));
        Set<State> seen = new HashSet<>(List.of(first));
        Deque<State> open = new ArrayDeque<>(seen);
        Set<MemberState> states = new HashSet<>();
        while (!open.isEmpty()) {
            State state = open.remove();
            assertSingleOwners(state);
            assertConverges(state);
            state.members.forEach(member -> states.add(member.current.state()));
            successors(state, partitions).stream().filter(seen::add).forEach(open::add);
        }
        assertEquals(Set.of(MemberState.values()), states);
    }

    private static List<State> successors(State state, int partitions) {
        List<State> next = new ArrayList<>();
        int size = state.members.size();
        for (int i = 0; i < size; i++) {
            Member member = state.members.get(i);
            for (boolean hasList : List.of(true, false)) {
                next.add(heartbeat(state, i, hasList, true));
                next.add(heartbeat(state, i, hasList, false));
            }
            next.add(revoke(state, i));
            next.add(state.with(i, new Member(CurrentAssignment.none(), member.target, 0, 0)));
        }
        // A new target differs in one partition; several of them in a row reach any other.
        for (int partition = 0; partition < partitions; partition++) {
            for (int owner = -1; owner < size; owner++) {
                next.add(retarget(state, 1 << partition, owner));
            }
        }
        return next;
    }

    private static State retarget(State state, int partition, int owner) {
        return new State(IntStream.range(0, state.members.size()).mapToObj(i -> {
            Member member = state.members.get(i);
            return new Member(member.current.withEpochs(1, -1),
                    member.target & ~partition | (i == owner ? partition : 0),
                    member.told, member.owned);
        }).toList());
    }

    private static State heartbeat(State state, int index, boolean hasList, boolean isDelivered) {
        Member member = state.members.get(index);
        CurrentAssignment<String> next = Reconciliation.next(member.current, 2, set(member.target),
                hasList ? set(member.owned) : null, (topic, partition) -> IntStream.range(0, state.members.size())
                        .anyMatch(i -> i != index && state.members.get(i).current.owns(topic, partition)));
        assertTrue(next.epoch() >= member.current.epoch());
        next = new CurrentAssignment<>(next.epoch(), -1, next.state(), next.assigned().atEpoch(0),
                next.revoking().atEpoch(0));
        int told = isDelivered ? mask(next.assigned()) : member.told;
        return state.with(index, new Member(next, member.target, told, member.owned | told));
    }

    private static State revoke(State state, int index) {
        Member member = state.members.get(index);
        return state.with(index, new Member(member.current, member.target, member.told, member.told));
    }

    private static void assertSingleOwners(State state) {
        int taken = 0;
        for (Member member : state.members) {
            int known = mask(member.current.owned());
            assertEquals(0, taken & known, state::toString);
            assertEquals(0, member.owned & ~known, state::toString);
            taken |= known;
        }
    }

    private static void assertConverges(State start) {
        State state = start;
        for (int step = 0; step < 4 * start.members.size(); step++) {
            int index = step % start.members.size();
            state = revoke(heartbeat(state, index, true, true), index);
        }
        for (Member member : state.members) {
            assertTrue(member.current.isReconciledTo(2) && member.owned == member.target, start::toString);
        }
    }

    private static Assignment<String> set(int mask) {
        Assignment.Builder<String> set = Assignment.builder(Integer.bitCount(mask));
        BitSet.valueOf(new long[] {mask}).stream().forEach(partition -> set.add("t", partition));
        return set.build();
    }

    private static int mask(Assignment<String> set) {
        return IntStream.range(0, set.size()).map(i -> 1 << set.partition(i)).sum();
    }
}
