package dev.seedlog.group.modern;

import dev.seedlog.wire.IntList;
import java.util.BitSet;

/**
 * Collects the partitions that a member reports as owned in a request. If the request lists partitions that the member
 * does not own, only the first such partition is kept, which is enough to fence the member. The result therefore stays
 * small regardless of the request size.
 */
public final class Claims<K extends Comparable<K>> {

    private final Assignment<K> owned;
    private final BitSet claimed = new BitSet();
    private Assignment<K> foreign = Assignment.empty();

    public Claims(CurrentAssignment<K> current) {
        owned = current.owned();
    }

    public void add(K topic, IntList partitions) {
        for (int i = 0; i < partitions.size(); i++) {
            int index = owned.indexOf(topic, partitions.getInt(i));
            if (index >= 0) {
                claimed.set(index);
            } else if (foreign.isEmpty()) {
                foreign = Assignment.<K>builder(1).add(topic, partitions.getInt(i)).build();
            }
        }
    }

    public Assignment<K> build() {
        Assignment.Builder<K> own = Assignment.builder(claimed.cardinality());
        claimed.stream().forEach(index -> own.add(owned.topic(index), owned.partition(index)));
        return own.build().plus(foreign);
    }
}
