package dev.seedlog.tier.bucket;

/**
 * The one object of a partition that changes. It says which segments are the log, and where the log starts. Only the
 * leader replaces it, by compare-and-swap.
 *
 * @param leaderEpoch the epoch of its writer. A leader of an earlier epoch does not replace it
 * @param sequence grows with each write, so that no version of the object repeats
 * @param isDisabled whether tiered storage was turned off. Then the log no longer starts where the manifest says
 * @param setAsideBelow unlisted objects below this offset may be the only copy of their records, and stay. It equals
 *     the start if that is merely the first offset which a leader has found
 */
public record PartitionManifest(TopicDescription topic, int partition, int leaderEpoch, long sequence,
        boolean isDisabled, long setAsideBelow, RemoteSegments segments) {
    /**
     * Decodes an object.
     *
     * @throws BadObjectException if it is no manifest of this version
     */
    public static PartitionManifest decode(byte[] bytes) {
        return ObjectFormat.MANIFEST.decode(bytes, in -> new PartitionManifest(TopicDescription.read(in),
                in.readInt32("partition"), in.readInt32("leader epoch"), in.readInt64("sequence"),
                in.readBool("disabled"), in.readInt64("set aside below"), RemoteSegments.read(in)));
    }

    public byte[] encode() {
        return ObjectFormat.MANIFEST.encode(out -> {
            topic.write(out);
            out.writeInt32(partition);
            out.writeInt32(leaderEpoch);
            out.writeInt64(sequence);
            out.writeBool(isDisabled);
            out.writeInt64(setAsideBelow);
            segments.write(out);
        });
    }

    /**
     * The object {@link BucketLayout#RESTORED} of the same partition in a new topic.
     *
     * @param url the URL of the partition that has this manifest
     */
    public PartitionManifest restoredAs(TopicDescription newTopic, String url) {
        return new PartitionManifest(newTopic, partition, 0, 0, false, 0, segments.restoredFrom(url));
    }

    /** The end of the last deletion by retention or DeleteRecords; 0 if the start is not the result of one. */
    public long deletedBelow() {
        return isDisabled || setAsideBelow >= segments.startOffset() ? 0 : segments.startOffset();
    }

    /** Whether tiering was turned off, in this leader epoch or by this manifest, since it has listed anything. */
    public boolean isVoid(int turnOffEpoch) {
        return isDisabled || leaderEpoch < turnOffEpoch;
    }

    /** Whether the objects of an unlisted segment must stay. */
    public boolean setsAside(SegmentName name) {
        return name.baseOffset() < setAsideBelow;
    }

    /** Whether the listed segments have all records of another one that are not deleted. */
    public boolean covers(SegmentName name) {
        return !setsAside(name) && segments.epochOf(name.endOffset() - 1) == name.lastEpoch();
    }

    /** This manifest after retention or DeleteRecords has deleted all records below an offset. */
    public PartitionManifest deleteBelow(long offset) {
        return offset < segments.startOffset() || offset <= deletedBelow() ? this : new PartitionManifest(topic,
                partition, leaderEpoch, sequence, isDisabled, 0, segments.startingAt(offset));
    }

    /** The next version of this manifest. */
    public PartitionManifest next(TopicDescription description, int writerEpoch) {
        return new PartitionManifest(description, partition, writerEpoch, sequence + 1, isDisabled, setAsideBelow,
                segments);
    }

    /** This manifest with other segments. */
    public PartitionManifest with(RemoteSegments others) {
        return new PartitionManifest(topic, partition, leaderEpoch, sequence, isDisabled,
                Math.min(setAsideBelow, others.startOffset()), others);
    }
}
