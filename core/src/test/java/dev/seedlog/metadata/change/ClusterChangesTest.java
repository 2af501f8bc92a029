package dev.seedlog.metadata.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.ClusterImage;
import dev.seedlog.metadata.ConfigsImage;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.ReplicaAssignment;
import dev.seedlog.metadata.StorageImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metadata.TopicsImage;
import dev.seedlog.metadata.feature.FeaturesImage;
import dev.seedlog.metadata.security.SecurityImage;
import dev.seedlog.wire.IntList;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

class ClusterChangesTest {

    @Test
    void describesIsrChangesWithTheElr() {
        assertEquals(List.of("ISR [3] -> [3, 2], ELR [2]"), changes(partition(IntList.of(3), IntList.of(2)),
                partition(IntList.of(3, 2), IntList.of(2))));
        assertEquals(List.of("ISR [3] -> [3, 2], ELR [2] -> []"), changes(partition(IntList.of(3), IntList.of(2)),
                partition(IntList.of(3, 2), IntList.empty())));
        assertEquals(List.of("ISR [3] -> [3, 2]"), changes(partition(IntList.of(3), IntList.empty()),
                partition(IntList.of(3, 2), IntList.empty())));
    }

    private static PartitionImage partition(IntList isr, IntList elr) {
        return new PartitionImage(ReplicaAssignment.of(IntList.of(2, 3), List.of()), isr, elr, IntList.empty(),
                LeaderRecoveryState.RECOVERED, 3, 1, 1);
    }

    private static List<String> changes(PartitionImage was, PartitionImage is) {
        List<String> changes = new ArrayList<>();
        ClusterChanges.forEachChange(image(was), image(is), change -> changes.add(change.summary()));
        return changes;
    }

    private static MetadataImage image(PartitionImage partition) {
        TopicImage topic = new TopicImage("orders", new Uuid(1, 1), TreePMap.singleton(0, partition));
        return new MetadataImage(FeaturesImage.EMPTY, ClusterImage.EMPTY, TopicsImage.EMPTY.with(topic),
                ConfigsImage.EMPTY, -1, SecurityImage.EMPTY, StorageImage.EMPTY);
    }
}
