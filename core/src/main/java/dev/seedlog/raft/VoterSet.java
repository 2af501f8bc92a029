package dev.seedlog.raft;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A set of voters with unique node ids, sorted by id. */
public record VoterSet(List<Voter> voters) {

    /** No voters: an observer's set before it has read the log. */
    public static final VoterSet EMPTY = new VoterSet(List.of());

    /**
     * Sorts the voters.
     *
     * @throws IllegalArgumentException if two have the same id
     */
    public VoterSet {
        List<Voter> sorted = new ArrayList<>(voters);
        sorted.sort(Comparator.comparingInt(voter -> voter.key().id()));
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i - 1).key().id() == sorted.get(i).key().id()) {
                throw new IllegalArgumentException("voter " + sorted.get(i).key().id() + " is named twice");
            }
        }
        voters = List.copyOf(sorted);
    }

    /** The voter with this id. */
    public @Nullable Voter voter(int id) {
        for (Voter voter : voters) {
            if (voter.key().id() == id) {
                return voter;
            }
        }
        return null;
    }

    /**
     * Whether the replica is a voter: its id is in the set and, if the set has a directory for it, the directory is the
     * same.
     */
    public boolean isVoter(ReplicaKey replica) {
        Voter voter = voter(replica.id());
        return voter != null && voter.key().matches(replica);
    }

    /** Whether the replica is the only voter. */
    public boolean isOnlyVoter(ReplicaKey replica) {
        return voters.size() == 1 && isVoter(replica);
    }

    /** Returns a copy of this set in which {@code changed} replaces the voter with the same key. */
    VoterSet with(Voter changed) {
        List<Voter> next = new ArrayList<>();
        for (Voter voter : voters) {
            next.add(voter.key().equals(changed.key()) ? changed : voter);
        }
        return new VoterSet(next);
    }

    /** The size of a majority. */
    public int majority() {
        return voters.size() / 2 + 1;
    }

    /** The number of voters. */
    public int size() {
        return voters.size();
    }

    /** The addresses of a voter, or {@link Endpoints#NONE}. */
    public Endpoints endpoints(int id) {
        Voter voter = voter(id);
        return voter == null ? Endpoints.NONE : voter.endpoints();
    }

    /**
     * Whether every majority of one set overlaps with every majority of the other: they differ by at most one voter.
     */
    public boolean hasOverlappingMajority(VoterSet other) {
        int removed = 0;
        for (Voter voter : voters) {
            removed += other.contains(voter.key()) ? 0 : 1;
        }
        int added = 0;
        for (Voter voter : other.voters) {
            added += contains(voter.key()) ? 0 : 1;
        }
        return removed + added <= 1;
    }

    private boolean contains(ReplicaKey key) {
        Voter voter = voter(key.id());
        return voter != null && voter.key().equals(key);
    }
}
