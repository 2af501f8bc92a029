package dev.seedlog.group.consumer.assignor;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.collections.IntArrayList;
import org.jspecify.annotations.Nullable;

/** Provides member and replica racks to an assignor. A partition's replica racks are looked up lazily and cached. */
final class Racks {
    private final GroupIndex group;
    private final boolean isUsed;
    private final List<@Nullable List<String>> byPartition;

    Racks(GroupIndex group) {
        this.group = group;
        isUsed = IntStream.range(0, group.memberCount()).anyMatch(member -> group.member(member).rack() != null);
        byPartition = new ArrayList<>(Collections.nCopies(isUsed ? group.partitionCount() : 0, null));
    }

    /** Whether any member has a rack. */
    boolean isUsed() {
        return isUsed;
    }

    @Nullable String of(int member) {
        return group.member(member).rack();
    }

    /** The racks of a partition's replicas. Some member must have a rack. */
    List<String> ofReplicas(int partition) {
        List<String> racks = byPartition.get(partition);
        if (racks == null) {
            int topic = group.topicOf(partition);
            racks = group.topic(topic).racks().apply(partition - group.firstPartition(topic));
            byPartition.set(partition, racks);
        }
        return racks;
    }

    /** Whether a member is in the rack of one of a partition's replicas. */
    boolean isLocal(int partition, int member) {
        String rack = of(member);
        return rack != null && ofReplicas(partition).contains(rack);
    }

    /**
     * Pairs items with slots in linear time. An item takes the next slot in that of its racks which has most slots
     * left. The other items get the other slots in their order.
     *
     * @param slots a member for each item that it must get
     * @param preferredRacks returns the racks for the index of an item
     * @return the member for each item
     */
    int[] pair(int[] slots, IntFunction<List<String>> preferredRacks) {
        Map<String, IntArrayList> freeSlots = new LinkedHashMap<>();
        for (int slot = slots.length - 1; slot >= 0; slot--) {
            String rack = of(slots[slot]);
            if (rack != null) {
                freeSlots.computeIfAbsent(rack, key -> new IntArrayList()).addInt(slot);
            }
        }
        int[] members = GroupIndex.noneFor(slots.length);
        BitSet taken = new BitSet();
        for (int item = 0; item < members.length; item++) {
            IntArrayList free = longest(freeSlots, preferredRacks.apply(item));
            if (free != null) {
                int slot = free.popInt();
                taken.set(slot);
                members[item] = slots[slot];
            }
        }
        int slot = -1;
        for (int item = 0; item < members.length; item++) {
            if (members[item] == GroupIndex.NONE) {
                slot = taken.nextClearBit(slot + 1);
                members[item] = slots[slot];
            }
        }
        return members;
    }

    private static @Nullable IntArrayList longest(Map<String, IntArrayList> freeSlots, List<String> racks) {
        IntArrayList longest = null;
        for (String rack : racks) {
            IntArrayList free = freeSlots.get(rack);
            if (free != null && free.size() > (longest == null ? 0 : longest.size())) {
                longest = free;
            }
        }
        return longest;
    }
}
