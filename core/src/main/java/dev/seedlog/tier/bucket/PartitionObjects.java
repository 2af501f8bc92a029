package dev.seedlog.tier.bucket;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectContent;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.PutCondition;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.MutableRecordBatch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Provides access to one partition's manifest and segments in the object store. Reads verify the data they receive, and
 * fail with {@link StoreError.Kind#CORRUPT} instead of returning corrupt bytes.
 */
public final class PartitionObjects {
    /** Limits the size of a manifest or index read, because the object may have been replaced by arbitrary data. */
    private static final int MAX_METADATA_BYTES = 256 * 1024 * 1024;

    private final ObjectStore store;
    private final String prefix;
    private final Function<String, ObjectStore> origins;

    /**
     * Creates an instance without sending any request.
     *
     * @param prefix the partition's key prefix, see {@link BucketLayout#partitionPrefix}
     * @param origins opens the object store at a source partition's URL, for reading restored segments
     */
    public PartitionObjects(ObjectStore store, String prefix, Function<String, ObjectStore> origins) {
        this.store = store;
        this.prefix = prefix;
        this.origins = origins;
    }

    public ObjectStore store() {
        return store;
    }

    /** Returns the key for a file name in this partition. An empty name yields the partition's prefix. */
    public String key(String file) {
        return prefix + file;
    }

    /** The URL of the partition, without a trailing slash. */
    public String url() {
        return store.url() + "/" + prefix.substring(0, prefix.length() - 1);
    }

    /** The URL of a segment's object with this suffix. */
    public String urlOf(RemoteSegment segment, String suffix) {
        return (segment.isRestored() ? segment.origin() : url()) + "/" + segment.name() + suffix;
    }

    /** Reads a manifest without verifying it, for callers that need the object version even if it is corrupt. */
    public void readUnchecked(String file, StoreDone<ObjectContent> done) {
        store.get(key(file), 0, MAX_METADATA_BYTES, done);
    }

    /** Reads {@link BucketLayout#MANIFEST} or {@link BucketLayout#RESTORED}. */
    public void readManifest(String file, StoreDone<PartitionManifest> done) {
        readUnchecked(file, checked(url() + "/" + file, this::decodeManifest, done));
    }

    /** Replaces {@link BucketLayout#MANIFEST}. {@code done} receives the new object version. */
    public void writeManifest(PartitionManifest manifest, PutCondition condition, StoreDone<String> done) {
        store.put(key(BucketLayout.MANIFEST), BufferSlice.of(manifest.encode()), condition, done);
    }

    /**
     * Decodes a manifest of this partition.
     *
     * @throws BadObjectException if the bytes are anything else
     */
    public PartitionManifest decodeManifest(byte[] bytes) {
        PartitionManifest manifest = PartitionManifest.decode(bytes);
        String itsPrefix = BucketLayout.partitionPrefix(
                new TopicPartition(manifest.topic().name(), manifest.partition()), manifest.topic().id());
        if (!itsPrefix.equals(prefix)) {
            throw BadObjectException.corrupted("it is the manifest of " + itsPrefix);
        }
        return manifest;
    }

    /** Reads the index of a segment that a manifest lists. */
    public void readIndex(RemoteSegment segment, StoreDone<SegmentIndex> done) {
        Function<byte[], SegmentIndex> decode = bytes -> {
            SegmentIndex index = SegmentIndex.decode(bytes);
            if (ObjectFormat.checksumIn(bytes) != segment.indexChecksum()) {
                throw BadObjectException.corrupted("it is not the index that the manifest lists");
            }
            return index;
        };
        storeOf(segment).get(keyOf(segment, BucketLayout.INDEX_SUFFIX), 0, MAX_METADATA_BYTES,
                checked(urlOf(segment, BucketLayout.INDEX_SUFFIX), decode, done));
    }

    /** Reconstructs the manifest entry for an unlisted segment by reading the segment's index. */
    public void describe(SegmentName name, StoreDone<RemoteSegments> done) {
        String file = name + BucketLayout.INDEX_SUFFIX;
        readUnchecked(file, checked(url() + "/" + file, bytes -> {
            SegmentIndex index = SegmentIndex.decode(bytes);
            if (!index.name().equals(name)) {
                throw BadObjectException.corrupted("it is the index of " + index.name());
            }
            return new RemoteSegments(index.logStartOffset(), List.of(index.toSegment(bytes)), index.epochs());
        }, done));
    }

    /**
     * Reads the record batches in a chunk. For a restored segment, the batches' leader epochs are reset to 0.
     *
     * @param done receives bytes that are valid only during the callback
     */
    public void readChunk(RemoteSegment segment, Chunk chunk, StoreDone<BufferSlice> done) {
        String url = urlOf(segment, BucketLayout.LOG_SUFFIX);
        storeOf(segment).read(keyOf(segment, BucketLayout.LOG_SUFFIX), chunk.position(), chunk.sizeBytes(),
                StoreDone.of(bytes -> {
                    try {
                        chunk.check(bytes);
                    } catch (BadObjectException e) {
                        done.onFailure(e.at(url, bytes.toByteArray()));
                        return;
                    }
                    if (segment.isRestored()) {
                        resetEpochs(new UnsafeBuffer(bytes.buffer(), bytes.offset(), bytes.lengthBytes()));
                    }
                    done.onSuccess(bytes);
                }, done::onFailure));
    }

    /**
     * Sets each batch's leader epoch to 0. A client that saw a higher epoch than the restored partition's current epoch
     * would reject all metadata as stale (KIP-320).
     */
    private static void resetEpochs(UnsafeBuffer batches) {
        MutableRecordBatch batch = new MutableRecordBatch();
        BatchCursor cursor = new BatchCursor().wrap(batches, 0, batches.capacity());
        while (cursor.next() == BatchCursor.Step.BATCH) {
            batch.wrap(batches, cursor.batch().bufferOffset()).partitionLeaderEpoch(0);
        }
    }

    /** Lists the objects of all segments with a base offset in {@code [fromOffset, toOffset)}, and possibly more. */
    public void list(long fromOffset, long toOffset, StoreDone<List<ListedObject>> done) {
        String lastKey = key(SegmentName.before(toOffset));
        Listing.range(store, prefix, fromOffset == 0 ? "" : key(SegmentName.before(fromOffset)),
                key -> key.compareTo(lastKey) > 0, done);
    }

    /**
     * Checks segments against an object listing, which must have started after they were uploaded. Restored segments
     * are skipped.
     *
     * @return the error for each segment that has a missing object or an object of the wrong size
     */
    public Map<RemoteSegment, StoreError> findBroken(List<RemoteSegment> segments, List<ListedObject> listing) {
        Map<String, Long> sizes = new TreeMap<>();
        listing.forEach(object -> sizes.put(object.key(), object.sizeBytes()));
        Map<RemoteSegment, StoreError> broken = new LinkedHashMap<>();
        for (RemoteSegment segment : segments) {
            for (String suffix : List.of(BucketLayout.INDEX_SUFFIX, BucketLayout.LOG_SUFFIX)) {
                StoreError error = segment.isRestored() ? null
                        : checkSize(segment, suffix, sizes.get(key(segment.name() + suffix)));
                if (error != null) {
                    broken.put(segment, error);
                }
            }
        }
        return broken;
    }

    /**
     * Returns the segments that have no verification marker in the listing. Restored segments are skipped, because they
     * have no local copy.
     */
    public List<RemoteSegment> findUnverified(List<RemoteSegment> segments, List<ListedObject> listing) {
        Set<String> keys = new TreeSet<>();
        listing.forEach(object -> keys.add(object.key()));
        return segments.stream().filter(segment -> !segment.isRestored()
                && !keys.contains(key(segment.name() + BucketLayout.VERIFIED_SUFFIX))).toList();
    }

    /**
     * Returns an error if the segment's object with the given suffix is missing or has the wrong size, or null
     * otherwise.
     *
     * @param listedBytes the object's size in a listing, or null if the object was not listed
     */
    public @Nullable StoreError checkSize(RemoteSegment segment, String suffix, @Nullable Long listedBytes) {
        long expected = suffix.equals(BucketLayout.LOG_SUFFIX) ? segment.sizeBytes() : segment.indexBytes();
        if (listedBytes == null) {
            return new StoreError(StoreError.Kind.NOT_FOUND, urlOf(segment, suffix), "it is missing");
        }
        return listedBytes == expected ? null : BadObjectException
                .corrupted("it has " + listedBytes + " bytes instead of " + expected).at(urlOf(segment, suffix));
    }

    private ObjectStore storeOf(RemoteSegment segment) {
        return segment.isRestored() ? origins.apply(segment.origin()) : store;
    }

    private String keyOf(RemoteSegment segment, String suffix) {
        return (segment.isRestored() ? "" : prefix) + segment.name() + suffix;
    }

    private static <T> StoreDone<ObjectContent> checked(String url, Function<byte[], T> check, StoreDone<T> done) {
        return StoreDone.of(content -> {
            T result;
            try {
                result = check.apply(content.bytes());
            } catch (BadObjectException e) {
                done.onFailure(e.at(url, content.bytes()));
                return;
            }
            done.onSuccess(result);
        }, done::onFailure);
    }
}
