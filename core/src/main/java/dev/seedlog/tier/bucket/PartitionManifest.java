package dev.seedlog.tier.bucket;

/**
 * Lists the segments that make up a partition's remote log, and records the log start offset. The manifest is the
 * partition's only mutable object in the object store. Only the leader replaces it, using compare-and-swap.
 *
 * @param leaderEpoch the epoch of the leader that wrote the manifest. A leader with a lower epoch does not replace it
 * @param sequence incremented on every write, so that the object's version never repeats
 * @param isDisabled whether tiered storage was disabled, in which case the manifest's start offset no longer applies
 * @param quarantinedBelow unlisted segments below this offset are quarantined: they are kept because they may be the
 *     only copy of their records. Equals the start offset if that is merely the first offset that a leader could find,
 *     rather than the result of a deletion
 */
public record PartitionManifest(TopicDescription topic, int partition, int leaderEpoch, long sequence,
        boolean isDisabled, long quarantinedBelow, RemoteSegments segments) {
    /**
     * Decodes a manifest.
     *
     * @throws BadObjectException if the bytes are not a valid manifest in the supported format version
     */
    public static PartitionManifest decode(byte[] bytes) {
        return ObjectFormat.MANIFEST.decode(bytes, in -> new PartitionManifest(TopicDescription.read(in),
                in.readInt32("partition"), in.readInt32("leader epoch"), in.readInt64("sequence"),
                in.readBool("disabled"), in.readInt64("quarantined below"), RemoteSegments.read(in)));
    }

    public byte[] encode() {
        return ObjectFormat.MANIFEST.encode(out -> {
            topic.write(out);
            out.writeInt32(partition);
            out.writeInt32(leaderEpoch);
            out.writeInt64(sequence);
            out.writeBool(isDisabled);
            out.writeInt64(quarantinedBelow);
            segments.write(out);
        });
    }

    /**
     * Creates the {@link BucketLayout#RESTORED} manifest for restoring this partition into a new topic.
     *
     * @param url the URL of the source partition, which this manifest belongs to
     */
    public PartitionManifest restoredAs(TopicDescription newTopic, String url) {
        return new PartitionManifest(newTopic, partition, 0, 0, false, 0, segments.restoredFrom(url));
    }

    /**
     * Returns the offset below which retention or DeleteRecords has deleted all records, or 0 if the start offset is
     * not the result of a deletion.
     */
    public long deletedBelow() {
        return isDisabled || quarantinedBelow >= segments.startOffset() ? 0 : segments.startOffset();
    }

    /**
     * Returns whether this manifest is obsolete because tiered storage was disabled: either the manifest is marked as
     * disabled, or it was written before leader epoch {@code turnOffEpoch}.
     */
    public boolean isVoid(int turnOffEpoch) {
        return isDisabled || leaderEpoch < turnOffEpoch;
    }

    /** Returns whether a segment that this manifest does not list is quarantined and must be kept. */
    public boolean quarantines(SegmentName name) {
        return name.baseOffset() < quarantinedBelow;
    }

    /** Returns whether the listed segments contain all undeleted records of the given segment. */
    public boolean covers(SegmentName name) {
        boolean mayHaveLostRecords = !name.isGap() && segments.hasLostRecords(name.baseOffset(), name.endOffset());
        return !quarantines(name) && !mayHaveLostRecords && segments.epochOf(name.endOffset() - 1) == name.lastEpoch();
    }

    /** Returns a manifest in which retention or DeleteRecords has deleted all records below the offset. */
    public PartitionManifest deleteBelow(long offset) {
        return offset < segments.startOffset() || offset <= deletedBelow() ? this : new PartitionManifest(topic,
                partition, leaderEpoch, sequence, isDisabled, 0, segments.startingAt(offset));
    }

    /** The next version of this manifest. */
    public PartitionManifest next(TopicDescription description, int writerEpoch) {
        return new PartitionManifest(description, partition, writerEpoch, sequence + 1, isDisabled, quarantinedBelow,
                segments);
    }

    /** Returns a copy of this manifest with the given segments. */
    public PartitionManifest with(RemoteSegments others) {
        return new PartitionManifest(topic, partition, leaderEpoch, sequence, isDisabled,
                Math.min(quarantinedBelow, others.startOffset()), others);
    }
}
