package dev.seedlog.cli.tier;

import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.tier.StoreSession.Result;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.TopicDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tiered storage data from which a topic is restored.
 *
 * @param partitions in order, from partition 0
 */
record RestoreSource(TopicDescription topic, List<Partition> partitions) {

    /** A source partition's manifest and object store URL. */
    record Partition(PartitionManifest manifest, String url) {

        int number() {
            return manifest.partition();
        }

        /** Its segments, each with its origin. */
        RemoteSegments segments() {
            return manifest.segments().restoredFrom(url);
        }

        Partition cutAt(long offset) {
            return new Partition(manifest.with(manifest.segments().cutAt(offset)), url);
        }
    }

    /**
     * Reads all manifests.
     *
     * @param rebuilds whether to rebuild a missing or corrupt manifest from the indexes
     * @throws CommandFailure with each object that prevents a restore
     */
    static RestoreSource read(StoredTopic topic, boolean rebuilds) {
        List<StoredPartition> stored = topic.partitions();
        if (topic.isDeleted()) {
            throw CommandFailure.failed(topic.bucket().url() + "/" + topic.marker() + ": topic '" + topic.name()
                    + "' was deleted, and its cluster deletes its objects");
        }
        TopicDescription description = topic.descriptionIn(stored);
        List<Partition> partitions = new ArrayList<>();
        List<CommandFailure> failures = new ArrayList<>();
        for (StoredPartition partition : stored) {
            try {
                partitions.add(new Partition(manifestOf(partition, description, rebuilds), partition.objects().url()));
            } catch (CommandFailure e) {
                failures.add(e);
            }
        }
        CommandFailure.throwAll(failures);
        return new RestoreSource(description, partitions);
    }

    private static PartitionManifest manifestOf(StoredPartition partition, TopicDescription topic, boolean rebuilds) {
        Result<PartitionManifest> read = partition.read();
        if (partition.isTurnedOff()) {
            throw CommandFailure.failed(partition.objects().url() + "/" + BucketLayout.MANIFEST
                    + ": tiered storage was turned off, which has deleted the uploaded records");
        } else if (!read.failedWith(StoreError.Kind.NOT_FOUND) && !read.failedWith(StoreError.Kind.CORRUPT)) {
            return read.get();
        } else if (rebuilds) {
            return new PartitionManifest(topic, partition.number(), 0, 0, false, 0, partition.rebuild());
        }
        throw CommandFailure.failed(read.error() + "; --rebuild finds the segments of partition " + partition.number()
                + " by their indexes");
    }

    /** The value of {@code seedlog.remote.restored.offsets}. */
    String endOffsets() {
        return String.join(",", partitions.stream().map(each -> String.valueOf(each.segments().endOffset())).toList());
    }

    /**
     * This source as an earlier run has seen it. It may have got more records and partitions since.
     *
     * @param endOffsets the {@link #endOffsets} of that run
     * @return empty if that run cannot have had this source
     */
    Optional<RestoreSource> cutAt(String endOffsets) {
        List<Partition> cut = new ArrayList<>();
        for (String text : endOffsets.split(",")) {
            int number = cut.size();
            long endOffset = Long.parseLong(text.strip());
            if (number == partitions.size() || partitions.get(number).segments().endOffset() < endOffset) {
                return Optional.empty();
            }
            cut.add(partitions.get(number).cutAt(endOffset));
        }
        return Optional.of(new RestoreSource(topic, cut));
    }
}
