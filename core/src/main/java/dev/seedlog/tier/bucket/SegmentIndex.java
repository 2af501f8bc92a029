package dev.seedlog.tier.bucket;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.log.segment.AbortedTransaction;
import java.util.List;

/**
 * The metadata object stored alongside each remote segment. A lost manifest can be rebuilt from the segment indexes.
 *
 * @param logStartOffset the value of {@link PartitionManifest#deletedBelow} at upload time
 * @param chunks the segment's chunks in offset order; never empty
 * @param epochs the leader epochs of the records, and of the record before the segment if the leader knew that epoch
 * @param aborted all aborted transactions with records in the segment, even if the abort marker is in a later segment
 * @param producers the producer snapshot at the segment's end offset, or empty if there was no snapshot
 */
public record SegmentIndex(SegmentName name, long logStartOffset, long uploadedMs, List<Chunk> chunks,
        List<EpochEntry> epochs, List<AbortedTransaction> aborted, BufferSlice producers) {
    /**
     * Decodes a segment index.
     *
     * @throws BadObjectException if the bytes are not a valid index in the supported format version
     */
    public static SegmentIndex decode(byte[] bytes) {
        SegmentIndex index = ObjectFormat.INDEX.decode(bytes, in -> new SegmentIndex(SegmentName.read(in),
                in.readInt64("log start offset"), in.readInt64("upload time"),
                ObjectFormat.readList(in, () -> new Chunk(in.readInt64("position"), in.readInt32("size"),
                        in.readInt64("end offset"), in.readInt64("timestamp"), in.readInt32("checksum"))),
                ObjectFormat.readEpochs(in),
                ObjectFormat.readList(in, () -> new AbortedTransaction(in.readInt64("producer id"),
                        in.readInt64("first offset"), in.readInt64("last offset"), in.readInt64("stable offset"))),
                requireNonNull(in.readBytes(true, false, "producers"))));
        if (index.chunkOf(index.name.endOffset() - 1) == index.chunks.size()
                || index.chunks.stream().anyMatch(chunk -> chunk.position() < 0 || chunk.sizeBytes() <= 0)) {
            throw BadObjectException.corrupted("its chunks do not form a valid segment");
        }
        return index;
    }

    public byte[] encode() {
        return ObjectFormat.INDEX.encode(out -> {
            name.write(out);
            out.writeInt64(logStartOffset);
            out.writeInt64(uploadedMs);
            ObjectFormat.writeList(out, chunks, chunk -> {
                out.writeInt64(chunk.position());
                out.writeInt32(chunk.sizeBytes());
                out.writeInt64(chunk.endOffset());
                out.writeInt64(chunk.maxTimestampMs());
                out.writeInt32(chunk.checksum());
            });
            ObjectFormat.writeEpochs(out, epochs);
            ObjectFormat.writeList(out, aborted, transaction -> {
                out.writeInt64(transaction.producerId());
                out.writeInt64(transaction.firstOffset());
                out.writeInt64(transaction.lastOffset());
                out.writeInt64(transaction.lastStableOffset());
            });
            out.writeBytes(true, false, producers, "producers");
        });
    }

    /**
     * Creates the manifest entry for this segment.
     *
     * @param encoded the encoded form of this index
     */
    public RemoteSegment toSegment(byte[] encoded) {
        return new RemoteSegment(name, name.endOffset(), chunks.stream().mapToLong(Chunk::sizeBytes).sum(),
                encoded.length, ObjectFormat.checksumIn(encoded),
                chunks.stream().mapToLong(Chunk::maxTimestampMs).max().orElse(-1), uploadedMs, "");
    }

    /** Returns the index of the first chunk that ends above the offset, or the chunk count if there is none. */
    public int chunkOf(long offset) {
        int number = 0;
        while (number < chunks.size() && chunks.get(number).endOffset() <= offset) {
            number++;
        }
        return number;
    }

    /** Returns the aborted transactions that overlap {@code [fromOffset, toOffset)}. */
    public List<AbortedTransaction> abortedBetween(long fromOffset, long toOffset) {
        return aborted.stream().filter(each -> each.lastOffset() >= fromOffset && each.firstOffset() < toOffset)
                .toList();
    }
}
