package dev.seedlog.raft;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The state that the Raft leader keeps: the progress of each replica, and the high watermark.
 *
 * <p>Invariant: the high watermark does not advance before the first record of the epoch is committed (Raft, section
 * 5.4.2).
 */
final class LeaderState implements RoleState {

    static final int MAX_PARKED_FETCHES = 1_000;
    private static final int MAX_OBSERVERS = 1_000;
    private static final long OBSERVER_SESSION_NANOS = 300_000_000_000L;

    /** A fetch that waits for new records or a new high watermark. */
    record ParkedFetch(long requestId, RaftRequest.Fetch request, long knownHighWatermark, long deadline) {
    }

    /** A request that waits until a voter set in the log is committed. */
    record VoterChange(long requestId, long offset, long deadline) {
    }

    final long epochStartOffset;
    /** The waiting fetches in order of arrival. */
    final LinkedHashMap<Long, ParkedFetch> parked = new LinkedHashMap<>();
    /** -1 until the first record of the epoch is committed. */
    long highWatermark = -1;
    long beginQuorumEpochDeadline;
    long checkQuorumDeadline;
    /** The voter change request that is waiting for its voter set to be committed, or null. */
    @Nullable VoterChange voterChange;

    private final ReplicaKey local;
    private VoterSet voterSet;
    private final TreeMap<Integer, ReplicaProgress> voters = new TreeMap<>();
    private final TreeMap<ReplicaKey, ReplicaProgress> observers = new TreeMap<>();
    private final TreeSet<Integer> fetchedSinceCheck = new TreeSet<>();
    private final TreeSet<Integer> ableToVote = new TreeSet<>();

    LeaderState(ReplicaKey local, VoterSet voterSet, long epochStartOffset) {
        this.local = local;
        this.voterSet = voterSet;
        this.epochStartOffset = epochStartOffset;
        for (Voter voter : voterSet.voters()) {
            voters.put(voter.key().id(), new ReplicaProgress(voter.key()));
        }
    }

    @Override
    public RaftRole role() {
        return RaftRole.LEADER;
    }

    VoterSet voterSet() {
        return voterSet;
    }

    /** Applies a new voter set. The progress of replicas is preserved, whether they are voters or observers. */
    void changeVoters(VoterSet next, long localFlushedEndOffset) {
        for (ReplicaProgress old : List.copyOf(voters.values())) {
            if (!next.isVoter(old.key)) {
                voters.remove(old.key.id());
                if (old.key.id() != local.id()) {
                    observers.put(old.key, old);
                }
            }
        }
        for (Voter voter : next.voters()) {
            if (!voters.containsKey(voter.key().id())) {
                ReplicaProgress observed = observers.remove(voter.key());
                voters.put(voter.key().id(), observed == null ? new ReplicaProgress(voter.key()) : observed);
            }
        }
        voterSet = next;
        fetchedSinceCheck.removeIf(id -> next.voter(id) == null);
        localFlushed(localFlushedEndOffset);
    }

    Collection<ReplicaProgress> voters() {
        return voters.values();
    }

    Collection<ReplicaProgress> observers() {
        return observers.values();
    }

    /** The observers that have fetched within the last minutes. The others are forgotten. */
    Collection<ReplicaProgress> activeObservers(long now) {
        observers.values().removeIf(old -> now - old.lastFetchNanos >= OBSERVER_SESSION_NANOS);
        return observers.values();
    }

    /**
     * Returns a replica's progress, and starts tracking an unknown replica as an observer. Returns null if the sender
     * has no replica id, or if the observer limit has been reached.
     */
    @Nullable ReplicaProgress progress(ReplicaKey replica, long now) {
        ReplicaProgress voter = voters.get(replica.id());
        if (voter != null && voter.key.matches(replica)) {
            return voter;
        }
        ReplicaProgress observer = observers.get(replica);
        if (observer == null && replica.isPresent() && activeObservers(now).size() < MAX_OBSERVERS) {
            observer = new ReplicaProgress(replica);
            observers.put(replica, observer);
        }
        return observer;
    }

    /** Records the leader's own durable end offset. */
    void localFlushed(long flushedEndOffset) {
        ReplicaProgress self = voters.get(local.id());
        if (self != null) {
            self.endOffset = flushedEndOffset;
        }
    }

    /**
     * Records a fetch for the leader's quorum check.
     *
     * @return true if a majority of voters, counting the leader, has been heard from since the last true result
     */
    boolean heardFrom(ReplicaKey replica) {
        if (!voterSet.isVoter(replica)) {
            return false;
        }
        fetchedSinceCheck.add(replica.id());
        int others = voterSet.isVoter(local) ? voterSet.majority() - 1 : voterSet.majority();
        if (fetchedSinceCheck.size() < others) {
            return false;
        }
        fetchedSinceCheck.clear();
        return true;
    }

    /**
     * Records that a replica is not under repair.
     *
     * @return true if such voters and the leader are a majority
     */
    boolean recordAbleToVote(ReplicaKey replica) {
        if (voterSet.isVoter(replica)) {
            ableToVote.add(replica.id());
        }
        return ableToVote.size() + 1 >= voterSet.majority();
    }

    /** The offset that a majority has made durable; -1 if unknown. */
    long majorityEndOffset() {
        assert voters.size() == voterSet.voters().size() : "each voter must be counted exactly once";
        List<ReplicaProgress> byEnd = byDescendingEnd();
        return byEnd.get(byEnd.size() / 2).endOffset;
    }

    /** The other voters, most caught up first, as successors. */
    List<ReplicaKey> preferredSuccessors() {
        List<ReplicaKey> successors = new ArrayList<>();
        for (ReplicaProgress progress : byDescendingEnd()) {
            if (progress.key.id() != local.id()) {
                successors.add(progress.key);
            }
        }
        return successors;
    }

    private List<ReplicaProgress> byDescendingEnd() {
        List<ReplicaProgress> byEnd = new ArrayList<>(voters.values());
        byEnd.sort(Comparator.comparingLong((ReplicaProgress progress) -> progress.endOffset).reversed()
                .thenComparing(progress -> progress.key));
        return byEnd;
    }
}
