package dev.seedlog.group.classic;

import static java.util.Objects.requireNonNull;

import dev.seedlog.group.Multiset;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The members of a classic group in join order, with running totals such as the number of members that have rejoined.
 * The maps are persistent data structures, so copying takes constant time and updates take logarithmic time. An
 * iterator does not see changes made after it was created.
 */
final class Members {

    private TreePMap<Long, Member> byArrival = TreePMap.empty();
    private TreePMap<String, Long> arrivalById = TreePMap.empty();
    private TreePMap<String, String> idByInstance = TreePMap.empty();
    /** The number of members that support each protocol. */
    private Multiset<String> supporters = Multiset.empty();
    private int joining;
    private int synced;
    private long sizeBytes;

    Members copy() {
        Members copy = new Members();
        copy.byArrival = byArrival;
        copy.arrivalById = arrivalById;
        copy.idByInstance = idByInstance;
        copy.supporters = supporters;
        copy.joining = joining;
        copy.synced = synced;
        copy.sizeBytes = sizeBytes;
        return copy;
    }

    Collection<Member> values() {
        return byArrival.values();
    }

    int size() {
        return byArrival.size();
    }

    boolean isEmpty() {
        return byArrival.isEmpty();
    }

    @Nullable Member get(@Nullable String memberId) {
        Long arrival = memberId == null ? null : arrivalById.get(memberId);
        return arrival == null ? null : byArrival.get(arrival);
    }

    @Nullable Member ofInstance(@Nullable String instanceId) {
        return instanceId == null ? null : get(idByInstance.get(instanceId));
    }

    /** The number of members with a waiting JoinGroup. */
    int joining() {
        return joining;
    }

    boolean areAllSynced() {
        return synced == size();
    }

    boolean allSupport(String protocol) {
        return supporters.count(protocol) == size();
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** Adds a member at the end, or replaces the one with its id. */
    void put(Member member) {
        Long arrival = arrivalById.get(member.id());
        if (arrival == null) {
            arrival = isEmpty() ? 0 : byArrival.lastKey() + 1;
            arrivalById = arrivalById.plus(member.id(), arrival);
        } else {
            count(requireNonNull(byArrival.get(arrival)), -1);
        }
        byArrival = byArrival.plus(arrival, member);
        count(member, 1);
        if (member.instanceId() != null) {
            idByInstance = idByInstance.plus(member.instanceId(), member.id());
        }
    }

    void remove(String memberId) {
        Member member = requireNonNull(get(memberId));
        if (ofInstance(member.instanceId()) == member) {
            idByInstance = idByInstance.minus(member.instanceId());
        }
        byArrival = byArrival.minus(arrivalById.get(memberId));
        arrivalById = arrivalById.minus(memberId);
        count(member, -1);
    }

    private void count(Member member, int sign) {
        joining += member.isJoining() ? sign : 0;
        synced += member.isSynced() ? sign : 0;
        sizeBytes += sign * member.sizeBytes();
        supporters = supporters.plusAll(Protocol.names(member.protocols()), sign);
    }
}
