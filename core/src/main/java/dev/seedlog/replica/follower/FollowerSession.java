package dev.seedlog.replica.follower;

import dev.seedlog.wire.message.FetchRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A follower's side of a fetch session (KIP-227). Fetches only contain changes, so their cost does not depend on the
 * number of partitions.
 */
final class FollowerSession {

    private static final int NONE = 0;
    /**
     * The limit for {@code replica.fetch.wait.max.ms} while partitions wait for the disk and will soon have to be added
     * to the session.
     */
    private static final int SHORT_WAIT_MS = 100;

    private final FollowerRequests requests;
    /** The partitions in the leader's session. */
    private final Set<PartitionKey> members = new LinkedHashSet<>();
    /** The partitions that wait for the disk. */
    private final Set<PartitionKey> atDisk = new LinkedHashSet<>();
    /** The partitions of the last fetch whose repair needs a response even if the leader has no records for them. */
    private final Set<PartitionKey> awaited = new LinkedHashSet<>();
    private int id = NONE;
    private int epoch;
    private boolean repeatsAll;

    FollowerSession(FollowerRequests requests) {
        this.requests = requests;
    }

    /**
     * Builds the next fetch.
     *
     * @param all all followed partitions
     * @param changed the partitions whose position or state may have changed, including all partitions of the last
     *     response; cleared if there is a fetch
     * @return null if there is nothing to fetch
     */
    @Nullable FetchRequest next(long brokerEpoch, Map<PartitionKey, FollowedPartition> all, Set<PartitionKey> changed) {
        if (!changed.containsAll(awaited)) {
            // Only the response to a full fetch includes the partitions that have no new data.
            replace(all.values());
        }
        awaited.clear();
        List<FollowedPartition> wanted = new ArrayList<>();
        List<PartitionKey> forgotten = new ArrayList<>();
        int count = members.size();
        if (repeatsAll) {
            changed.addAll(all.keySet());
        }
        for (PartitionKey key : epoch == 0 ? all.keySet() : changed) {
            FollowedPartition partition = all.get(key);
            if (partition != null && partition.isWaitingForDisk()) {
                atDisk.add(key);
            } else {
                atDisk.remove(key);
            }
            if (partition != null && partition.isReady()) {
                if (partition.mayRepairBeAtLeadersEnd()) {
                    awaited.add(key);
                }
                if (repeatsAll || partition.movedInSession()) {
                    wanted.add(partition);
                    count += members.contains(key) ? 0 : 1;
                }
            } else if (members.contains(key)) {
                forgotten.add(key);
                count--;
            }
        }
        if (count == 0) {
            return null;
        }
        for (FollowedPartition partition : wanted) {
            members.add(PartitionKey.of(partition));
        }
        for (PartitionKey key : forgotten) {
            members.remove(key);
            if (all.get(key) != null) {
                all.get(key).outOfSession();
            }
        }
        changed.clear();
        repeatsAll = false;
        return requests.fetch(brokerEpoch, id, epoch, wanted, forgotten,
                atDisk.isEmpty() ? Integer.MAX_VALUE : SHORT_WAIT_MS);
    }

    /** Whether the leader has kept a session, in which it rotates the partitions. */
    boolean isOpen() {
        return epoch > 0;
    }

    /** Makes the next fetch list all partitions, even those whose offsets have not changed. */
    void repeatAll() {
        repeatsAll = true;
    }

    /** Records a successful response with the leader's session id. */
    void responded(int sessionId, Collection<FollowedPartition> all) {
        if (sessionId == NONE) {
            reset(all);
        } else {
            id = sessionId;
            epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        }
    }

    /** Starts a new session after an error: the next fetch contains all partitions. */
    void reset(Collection<FollowedPartition> all) {
        id = NONE;
        replace(all);
    }

    /** Starts a new session. The first fetch carries the old session id, so that the leader closes the old session. */
    void replace(Collection<FollowedPartition> all) {
        epoch = 0;
        members.clear();
        atDisk.clear();
        all.forEach(FollowedPartition::outOfSession);
    }
}
