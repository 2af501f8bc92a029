package dev.seedlog.tier.bucket;

/**
 * The one object of a partition that changes. It says which segments are the log, and where the log starts. Only the
 * leader replaces it, by compare-and-swap.
 *
 * @param leaderEpoch the epoch of its writer. A leader of an earlier epoch does not replace it
 * @param sequence grows with each write, so that no version of the object repeats
 * @param isDisabled whether tiered storage was turned off. Then the log no longer starts where the manifest says
 * @param setAsideBelow unlisted objects below this offset may be the only copy of their records, and stay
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

    /** Whether the objects of an unlisted segment must stay. */
    public boolean setsAside(SegmentName name) {
        return name.endOffset() <= setAsideBelow;
    }

    /** This manifest with other segments. */
    public PartitionManifest with(RemoteSegments others) {
        return new PartitionManifest(topic, partition, leaderEpoch, sequence, isDisabled, setAsideBelow, others);
    }
}
