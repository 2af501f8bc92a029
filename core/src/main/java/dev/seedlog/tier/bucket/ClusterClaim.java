package dev.seedlog.tier.bucket;

/**
 * The content of the {@link BucketLayout#CLUSTER} object, which names the only cluster that may write to a location.
 * The claim's format version is also the version of the {@link BucketLayout}: a broker that cannot read the claim
 * neither writes nor deletes objects.
 */
public record ClusterClaim(String clusterId) {

    /** The size limit for all format versions, so that a reader can always verify the checksum. */
    public static final int MAX_BYTES = 4_096;

    /**
     * Decodes a claim.
     *
     * @throws BadObjectException if the bytes are not a valid claim in the supported format version
     */
    public static ClusterClaim decode(byte[] bytes) {
        return ObjectFormat.CLUSTER.decode(bytes, in -> new ClusterClaim(ObjectFormat.readText(in)));
    }

    public byte[] encode() {
        return ObjectFormat.CLUSTER.encode(out -> ObjectFormat.writeText(out, clusterId));
    }
}
