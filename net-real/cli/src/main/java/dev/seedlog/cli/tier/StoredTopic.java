package dev.seedlog.cli.tier;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.PartitionObjects;
import dev.seedlog.tier.bucket.TopicDescription;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A topic's tiered storage data in an object store bucket. Each method reads the bucket's current contents.
 *
 * @param name the topic name as it appears in object keys, where very long names are truncated
 */
record StoredTopic(Bucket bucket, String name, Uuid id) {

    private static final Pattern PARTITION = Pattern.compile("0|[1-9]\\d{0,5}");

    boolean isCalled(String nameOrId) {
        return id.toString().equals(nameOrId) || BucketLayout.topicPart(nameOrId, id).equals(part());
    }

    private String part() {
        return BucketLayout.topicPart(name, id);
    }

    /** The key of the marker of its deletion. */
    String marker() {
        return BucketLayout.DELETED + part();
    }

    boolean isDeleted() {
        return bucket.hasMarker(marker());
    }

    /** The partitions from 0 to the last one that has objects, or that a manifest counts. */
    List<StoredPartition> partitions() {
        SortedMap<Integer, StoredPartition> found = new TreeMap<>();
        add(found, bucket.folders(BucketLayout.TOPICS + part() + "/").stream()
                .filter(folder -> PARTITION.matcher(folder).matches()).map(Integer::valueOf).toList());
        int count = Math.max(descriptionIn(found.values()).partitionCount(), found.isEmpty() ? 0 : found.lastKey());
        add(found, IntStream.range(0, count).filter(number -> !found.containsKey(number)).boxed().toList());
        return List.copyOf(found.values());
    }

    private void add(Map<Integer, StoredPartition> found, List<Integer> numbers) {
        bucket.session.map(numbers, this::partition).forEach(partition -> found.put(partition.number(), partition));
    }

    StoredPartition partition(int number) {
        PartitionObjects objects = bucket.objectsOf(new TopicPartition(name, number), id);
        return new StoredPartition(bucket, number, objects,
                bucket.session.call(done -> objects.readManifest(BucketLayout.MANIFEST, done)));
    }

    /** The description that knows of most partitions. Without any manifest, it has only the name and the id. */
    TopicDescription descriptionIn(Collection<StoredPartition> partitions) {
        return partitions.stream().flatMap(partition -> partition.manifest().stream()).map(PartitionManifest::topic)
                .max(Comparator.comparingInt(TopicDescription::partitionCount))
                .orElse(new TopicDescription(name, id, 0, new TreeMap<>()));
    }
}
