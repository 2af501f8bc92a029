package dev.seedlog.cli.tier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.epoch.EpochEntry;
import dev.seedlog.tier.bucket.BucketLayout;
import dev.seedlog.tier.bucket.Chunk;
import dev.seedlog.tier.bucket.PartitionManifest;
import dev.seedlog.tier.bucket.RemoteSegments;
import dev.seedlog.tier.bucket.SegmentIndex;
import dev.seedlog.tier.bucket.SegmentName;
import dev.seedlog.tier.bucket.TopicDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of {@code tier verify}, on three segments of four chunks. Each chunk has ten offsets and ten bytes. */
class PartitionCheckTest {

    private static final Uuid ID = new Uuid(7, 7);

    @TempDir
    private Path root;
    private final CompletableFuture<Void> interruption = new CompletableFuture<>();
    private final StoreSession session = new StoreSession(interruption);
    private Path folder;
    private RemoteSegments segments = RemoteSegments.emptyAt(0);
    private StoredTopic topic;

    @BeforeEach
    void writeObjects() throws IOException {
        folder = Files.createDirectories(root.resolve(BucketLayout.partitionPrefix(new TopicPartition("t", 0), ID)));
        CRC32C ofChunk = new CRC32C();
        ofChunk.update(new byte[10]);
        for (long base = 0; base < 120; base += 40) {
            List<Chunk> chunks = new ArrayList<>();
            for (int at = 0; at < 40; at += 10) {
                chunks.add(new Chunk(at, 10, base + at + 10, 1, (int) ofChunk.getValue()));
            }
            var epochs = List.of(new EpochEntry(0, base));
            var index = new SegmentIndex(nameAt(base), 0, 1, chunks, epochs, List.of(), BufferSlice.EMPTY);
            Files.write(file(base, ".log"), new byte[40]);
            Files.write(file(base, ".index"), index.encode());
            segments = segments.with(index.toSegment(index.encode()), epochs);
        }
        writeManifest(segments);
        topic = new Bucket(session, new ObjectStoreConfig("file://" + root.toUri().getPath().replaceFirst("/$", ""), "",
                "", "", "", 60_000)).findOne("t");
    }

    @AfterEach
    void close() {
        session.close();
    }

    private static SegmentName nameAt(long base) {
        return new SegmentName(base, base + 40, 0, 0, 0);
    }

    private Path file(long base, String suffix) {
        return folder.resolve(nameAt(base) + suffix);
    }

    private void writeManifest(RemoteSegments listed) throws IOException {
        Files.write(folder.resolve(BucketLayout.MANIFEST),
                new PartitionManifest(new TopicDescription("t", ID, 1, new TreeMap<>()), 0, 0, 1, false, 0, listed)
                        .encode());
    }

    private void flip(Path file, int... positions) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        for (int position : positions) {
            bytes[position] ^= 1;
        }
        Files.write(file, bytes);
    }

    /** The suffix of each bad object, with its unreadable offsets. */
    private List<String> check(StoredPartition partition, boolean readsContent) {
        return new PartitionCheck(topic, partition, readsContent).run().stream()
                .map(problem -> problem.error().url().replaceAll(".*[./]", "")
                        + problem.unreadable().stream().map(range -> range.cell().text()).toList())
                .toList();
    }

    @Test
    void eachBadObjectIsNamedOnceWithTheOffsetsThatItMakesUnreadable() throws IOException {
        writeManifest(segments.startingAt(5));
        flip(file(0, ".log"), 0, 10, 30);
        Files.write(file(40, ".log"), new byte[25]);
        flip(file(80, ".index"), 20);
        assertEquals(List.of("log[5-19, 30-39]", "log[60-79]", "index[80-119]"), check(topic.partition(0), true));
        assertEquals(List.of("log[40-79]"), check(topic.partition(0), false));
    }

    @Test
    void bothObjectsOfASegmentCanBeMissing() throws IOException {
        Files.delete(file(40, ".log"));
        Files.delete(file(40, ".index"));
        assertEquals(List.of("index[40-79]", "log[40-79]"), check(topic.partition(0), true));
    }

    @Test
    void objectsThatRetentionDeletesMeanwhileAreNotBad() throws IOException {
        StoredPartition before = topic.partition(0);
        writeManifest(segments.startingAt(40));
        Files.delete(file(0, ".log"));
        Files.delete(file(80, ".log"));
        assertEquals(List.of("log[80-119]"), check(before, true));
    }

    @Test
    void aTopicThatIsDeletedMeanwhileHasNoBadObjects() throws IOException {
        StoredPartition before = topic.partition(0);
        Files.delete(folder.resolve(BucketLayout.MANIFEST));
        Files.delete(file(0, ".log"));
        assertEquals(List.of("manifest[]"), check(before, true));
        Files.createDirectory(root.resolve(BucketLayout.DELETED));
        Files.createFile(root.resolve(topic.marker()));
        assertEquals(List.of(), check(before, true));
    }

    @Test
    void aCorruptReadIsRepeated() {
        AtomicInteger reads = new AtomicInteger();
        assertEquals("intact", session.<String>call(done -> {
            if (reads.incrementAndGet() == 1) {
                done.onFailure(new StoreError(StoreError.Kind.CORRUPT, "url", "a bit has flipped"));
            } else {
                done.onSuccess("intact");
            }
        }).get());
    }

    @Test
    void ctrlCEndsAWaitForTheStore() {
        assertEquals(CommandFailure.Kind.INTERRUPTED, assertThrows(CommandFailure.class,
                () -> session.map(List.of(1), item -> session.call(done -> interruption.complete(null)))).kind());
    }

    @Test
    void topicsAreFoundBehindMoreThanAPageOfObjects() throws IOException {
        for (int i = 0; i < 1_100; i++) {
            Files.createFile(folder.resolve("unknown-" + i));
        }
        Path next = root.resolve(BucketLayout.partitionPrefix(new TopicPartition("u", 0), ID));
        Files.createFile(Files.createDirectories(next).resolve(BucketLayout.MANIFEST));
        assertEquals(List.of("t", "u"), topic.bucket().topics().stream().map(StoredTopic::name).toList());
    }

    @Test
    void theIndexesGiveTheSegmentsAfterTheLastGap() throws IOException {
        assertEquals(segments.all(), topic.partition(0).rebuild().all());
        flip(file(40, ".index"), 20);
        assertEquals(segments.startingAt(80), topic.partition(0).rebuild());
    }
}
