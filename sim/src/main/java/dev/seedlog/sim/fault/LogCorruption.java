package dev.seedlog.sim.fault;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.RandomSource;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.sim.cluster.CheckpointFiles;
import dev.seedlog.sim.cluster.CorruptFiles;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.fault.file.FileFault;
import dev.seedlog.sim.plan.FaultExcuse;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Corrupts a partition's log by flipping a bit, making a sector unreadable, or writing part of one batch over the
 * records of another batch on the same disk. The simulated operator restores the original bytes after a while, so this
 * fault must not lose any records. A node may have several corruptions at a time, even in one file.
 *
 * <p>Corruption of a segment is <i>lasting</i> if another replica has the batch. The
 * broker must repair lasting corruption itself, even after fault injection has ended. The operator restores the bytes
 * only if no intact replica is left or the batch is below the log start offset.
 *
 * <p>Recovery cuts the log at corruption that is at or above the recovery point, or in the last batch below that point.
 * Before a restart, such corruption becomes lasting if the fault budget allows the broker to lose records. Otherwise
 * the bytes are restored. The same holds after a power failure. Until the bytes are restored, the corrupt records may
 * be unreadable, but clients must never see an incorrect record and the node must not crash.
 *
 * <p>The files in a log other than its segments, such as indexes, can be rebuilt from the segments, so a
 * {@link FileFault} may be injected into them at any time.
 *
 * <p>This class never corrupts a batch's base offset or leader epoch, because consumers, including Kafka's, trust those
 * fields. A separate test, which systematically applies every fault type to every file type, covers those fields
 * instead. For the same reason, a misdirected write overwrites only record data, and leaves a gap only at the start of
 * a batch, where the missing length field reveals the gap.
 */
public final class LogCorruption {

    private static final String SEGMENT_SUFFIX = ".log";
    private static final long LOOK_NANOS = 500 * FaultSite.MILLI;
    /** A broker remembers a corruption until the operator has restarted it, and its response may be delayed. */
    private static final long REMEMBERED_NANOS = 30_000 * FaultSite.MILLI;
    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;
    private static final int SECTOR_BYTES = 512;
    private static final int TAIL_BATCHES = 3;
    private static final int MAX_DRAWS = 5;
    private static final int DERIVED_ONE_IN = 3;
    private static final int BAD_SECTOR_ONE_IN = 2;
    private static final List<FileFault.Kind> IN_PLACE =
            List.of(FileFault.Kind.FLIP, FileFault.Kind.ZEROS, FileFault.Kind.BAD_SECTOR);
    private static final List<String> ALWAYS_DERIVED = List.of(LogFileNames.LEADER_EPOCHS, LogFileNames.INDEX,
            LogFileNames.TIME_INDEX, LogFileNames.TXN_INDEX, LogFileNames.INVENTORY);

    private final FaultSite site;
    private final ServerNode server;
    private final Operator operator;
    private final Recorder recorder;
    private final FaultBudget budget;
    /** The corruptions that have been neither repaired nor restored. */
    private final List<Corruption> corruptions = new ArrayList<>();

    /** The position of a batch in its file. */
    private record Batch(long baseOffset, long nextOffset, int position, int sizeBytes) {
    }

    /** A segment with at least one batch that may be corrupted. */
    private record Segment(TopicPartition partition, String directory, String path, List<Batch> batches) {

        private Place place(Batch batch) {
            return new Place(partition, directory, path, batch);
        }
    }

    /** The location of a corrupt batch. */
    private record Place(TopicPartition partition, String directory, String path, Batch batch) {
    }

    /** The corrupt batches, and the action that restores them. */
    private record CorruptBatches(List<Place> places, Runnable repair) {
    }

    /** One injected corruption. */
    private final class Corruption {
        private final CorruptBatches batches;
        /** The node's process incarnation if that process had already loaded its logs at injection time, or 0. */
        private final int loadedIncarnation = loadedIncarnation();
        private final Episodes.Episode episode;
        private boolean isLasting;
        /** Set if the fault budget has already allowed the next start to cut the log at this corruption. */
        private boolean isCutAllowed;

        private Corruption(FaultKind kind, CorruptBatches batches) {
            this.batches = batches;
            this.episode = site.episodes().begin(kind, () -> restore(this));
        }

        private boolean sharesSegmentWith(Corruption other) {
            return batches.places.stream()
                    .anyMatch(own -> other.batches.places.stream().anyMatch(place -> place.path.equals(own.path)));
        }
    }

    public LogCorruption(FaultSite site, ServerNode server, Operator operator, Recorder recorder,
            FaultBudget budget) {
        this.site = site;
        this.server = server;
        this.operator = operator;
        this.recorder = recorder;
        this.budget = budget;
    }

    /** Flips a bit of a segment or of a file that can be rebuilt from the segments. */
    public FaultOutcome flip(long nanos, RandomSource random) {
        if (random.nextInt(DERIVED_ONE_IN) == 0) {
            return outcomeOf(() -> flipDerived(nanos, random));
        }
        return outcomeOf(() -> flipInSegment(nanos, random));
    }

    /**
     * Flips a bit of one of a log's last batches, which another replica has too. The caller must cut the power
     * immediately, so that recovery cannot tell the corruption from a torn write.
     *
     * @return false if there is no such batch, or the fault budget does not allow the broker to lose it
     */
    boolean tryFlipInTail(RandomSource random) {
        if (!server.isServing() || !budget.allowsCutLog(server, true)) {
            return false;
        }
        for (TopicPartition partition : FaultSite.rotated(recorder.partitions(), random)) {
            String directory = server.directoryOf(partition);
            List<String> names = directory == null ? List.of() : ReplicaLog.segments(disk(), directory);
            if (directory != null && !names.isEmpty()) {
                String path = directory + "/" + names.getLast();
                if (tryFlipInTail(new Segment(partition, directory, path, batches(path)), random)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean tryFlipInTail(Segment segment, RandomSource random) {
        List<Batch> tail = segment.batches.stream().skip(Math.max(0, segment.batches.size() - TAIL_BATCHES))
                .filter(batch -> mayBeCut(segment.place(batch)) && !isCorrupt(segment.path, batch)
                        && budget.isReplicated(server, segment.partition, batch.baseOffset))
                .toList();
        if (tail.isEmpty()) {
            return false;
        }
        Batch batch = FaultSite.one(tail, random);
        int place = place(random, batch.sizeBytes);
        int mask = 1 << random.nextInt(Byte.SIZE);
        if (hidesBatches(segment, batch, place, mask)) {
            return false;
        }
        Runnable repair = disk().media().rot(segment.path, batch.position + place, mask);
        Corruption corruption = begin(FaultKind.BIT_ROT, new CorruptBatches(List.of(segment.place(batch)), repair));
        budget.logCut(server, segment.partition);
        corruption.isCutAllowed = true;
        makeLasting(corruption);
        return true;
    }

    private FaultOutcome outcomeOf(Runnable attempt) {
        int before = corruptions.size();
        attempt.run();
        if (corruptions.size() > before) {
            return corruptions.get(before).episode;
        }
        if (!server.node().running()) {
            return FaultOutcome.DOWN;
        }
        return budget.allowsCorruptLog(server)
                ? FaultOutcome.skipped("its variant found no bytes that may be corrupted")
                : FaultOutcome.OVER_BUDGET;
    }

    private void flipInSegment(long nanos, RandomSource random) {
        Segment segment = generateSegment(random);
        if (segment != null) {
            Batch batch = segment.batches.get(random.nextInt(segment.batches.size()));
            int place = place(random, batch.sizeBytes);
            int mask = 1 << random.nextInt(Byte.SIZE);
            int sector = (batch.position + place) / SECTOR_BYTES * SECTOR_BYTES;
            List<Batch> inSector = batches(segment.path).stream()
                    .filter(each -> each.position < sector + SECTOR_BYTES && sector < each.position + each.sizeBytes)
                    .toList();
            if (random.nextInt(BAD_SECTOR_ONE_IN) == 0 && segment.batches.containsAll(inSector)) {
                beginRot(segment, inSector, disk().media().breakSector(segment.path, sector), nanos);
            } else if (!hidesBatches(segment, batch, place, mask)) {
                site.excuses(FaultExcuse.OFFSETS_STAY_INTACT, true);
                beginRot(segment, List.of(batch), disk().media().rot(segment.path, batch.position + place, mask),
                        nanos);
            }
        }
    }

    private void beginRot(Segment segment, List<Batch> hit, Runnable repair, long nanos) {
        beginInSegments(FaultKind.BIT_ROT, nanos,
                new CorruptBatches(hit.stream().map(segment::place).toList(), repair));
    }

    private void beginInSegments(FaultKind kind, long nanos, CorruptBatches batches) {
        if (site.excuses(FaultExcuse.ONLY_COPY_RESTORED, !isReplicated(batches))) {
            begin(kind, nanos, batches);
            batches.places.forEach(place -> recorder.unreadableAtLeastUntil(place.partition,
                    site.world().nowNanos() + nanos + REMEMBERED_NANOS));
        } else {
            makeLasting(begin(kind, batches));
        }
    }

    private boolean isReplicated(CorruptBatches batches) {
        return batches.places.stream()
                .allMatch(place -> budget.isReplicated(server, place.partition, place.batch.baseOffset));
    }

    private void makeLasting(Corruption corruption) {
        if (!corruption.isLasting) {
            corruption.isLasting = true;
            watch(corruption);
        }
    }

    /** Ends a lasting corruption fault once the broker has repaired the log or can no longer do so. */
    private void watch(Corruption watched) {
        site.world().in(LOOK_NANOS, () -> {
            if (!corruptions.contains(watched)) {
                return;
            }
            List<Place> left = watched.batches.places.stream()
                    .filter(place -> CorruptFiles.isCorrupt(server, place.partition)).toList();
            if (left.isEmpty()) {
                end(watched, false);
            } else if (left.stream().anyMatch(this::isDeleted) || !isReplicated(watched.batches)) {
                end(watched, true);
            } else {
                watch(watched);
            }
        });
    }

    private boolean isDeleted(Place place) {
        return place.batch.baseOffset < CheckpointFiles.offset(disk(), place.directory, LogFileNames.LOG_STARTS,
                place.partition);
    }

    /**
     * Whether the corrupted length field would make the batch end exactly where another batch ends. Brokers would not
     * detect that corruption, and readers would skip the batches in between, as in Kafka.
     */
    private boolean hidesBatches(Segment segment, Batch batch, int place, int mask) {
        int shift = Byte.SIZE * (LENGTH_AT + Integer.BYTES - 1 - place);
        if (place < LENGTH_AT || shift < 0) {
            return false;
        }
        int headBytes = LENGTH_AT + Integer.BYTES;
        int length = batch.sizeBytes - headBytes;
        int corruptLength = length ^ (mask << shift);
        long end = batch.position + headBytes + (long) corruptLength;
        return batches(segment.path).stream().anyMatch(other -> other.position + other.sizeBytes == end);
    }

    /** Flips a bit of a file that can be rebuilt, or writes zeros into it. */
    private void flipDerived(long nanos, RandomSource random) {
        for (TopicPartition partition : FaultSite.rotated(recorder.partitions(), random)) {
            String directory = server.directoryOf(partition);
            for (String name : FaultSite.rotated(directory == null ? List.of() : derived(directory), random)) {
                FileFault fault =
                        FileFault.generate(name, disk().soundContent(directory + "/" + name), IN_PLACE, random);
                if (fault != null) {
                    Runnable repair = fault.inject(disk(), directory + "/" + name, null);
                    begin(FaultKind.BIT_ROT, nanos, new CorruptBatches(List.of(), repair));
                    return;
                }
            }
        }
    }

    /** The files that can be rebuilt. After old segments are deleted, only the first snapshot has their producers. */
    private List<String> derived(String directory) {
        List<String> all = List.copyOf(disk().names(directory, false));
        long start = all.stream().filter(name -> name.endsWith(SEGMENT_SUFFIX)).mapToLong(LogFileNames::offsetOf).min()
                .orElse(0);
        return all.stream().filter(name -> ALWAYS_DERIVED.stream().anyMatch(name::endsWith)
                || (name.endsWith(LogFileNames.SNAPSHOT) && (start == 0 || LogFileNames.offsetOf(name) > start)))
                .toList();
    }

    /** Writes the start of a batch, up to one sector, over the records of another batch. */
    public FaultOutcome misdirect(long nanos, RandomSource random) {
        return outcomeOf(() -> tryToMisdirect(nanos, random));
    }

    private void tryToMisdirect(long nanos, RandomSource random) {
        Segment from = generateSegment(random);
        int before = corruptions.size();
        for (int i = 0; from != null && i < MAX_DRAWS && corruptions.size() == before; i++) {
            Segment other = generateSegment(random);
            Segment to = other == null || random.nextInt(2) == 0 ? from : other;
            misdirect(nanos, random, from, to);
        }
    }

    private void misdirect(long nanos, RandomSource random, Segment from, Segment to) {
        Batch missing = from.batches.get(random.nextInt(from.batches.size()));
        Batch hit = to.batches.get(random.nextInt(to.batches.size()));
        int headroom = hit.sizeBytes - RecordBatch.HEADER_SIZE_BYTES;
        int length = Math.min(Math.min(missing.sizeBytes, SECTOR_BYTES), headroom);
        boolean same = from.path.equals(to.path) && missing.equals(hit);
        if (!same && length > MAGIC_AT) {
            int position = hit.position + RecordBatch.HEADER_SIZE_BYTES + random.nextInt(headroom - length + 1);
            Runnable repair = disk().media().misdirect(from.path, missing.position, to.path, position, length);
            beginInSegments(FaultKind.MISDIRECTED_WRITE, nanos, new CorruptBatches(
                    List.of(from.place(missing), to.place(hit)), repair));
        }
    }

    /** Picks a random segment that may be corrupted, or returns null if there is none. */
    private @Nullable Segment generateSegment(RandomSource random) {
        if (!server.node().running() || !budget.allowsCorruptLog(server)) {
            return null;
        }
        for (TopicPartition partition : FaultSite.rotated(recorder.partitions(), random)) {
            String directory = server.directoryOf(partition);
            Segment segment = directory == null ? null : generateSegment(partition, directory, random);
            if (segment != null) {
                return segment;
            }
        }
        return null;
    }

    private @Nullable Segment generateSegment(TopicPartition partition, String directory, RandomSource random) {
        // The node may still be recovering its logs, even long after its start.
        boolean mayRecover = loadedIncarnation() == 0;
        long limit = mayRecover ? recoveryPoint(partition, directory) : Long.MAX_VALUE;
        List<String> names = disk().names(directory, false).stream()
                .filter(name -> name.endsWith(SEGMENT_SUFFIX) && LogFileNames.offsetOf(name) < limit).toList();
        for (String name : FaultSite.rotated(names, random)) {
            List<Batch> batches = batches(directory + "/" + name);
            batches.removeIf(batch -> batch.nextOffset >= limit || isCorrupt(directory + "/" + name, batch));
            if (!batches.isEmpty()) {
                return new Segment(partition, directory, directory + "/" + name, batches);
            }
        }
        return null;
    }

    /** A second flip in a corrupt batch could undo the first flip. */
    private boolean isCorrupt(String path, Batch batch) {
        return disk().isCorrupt(path) && corruptions.stream().flatMap(each -> each.batches.places.stream())
                .anyMatch(place -> place.path.equals(path) && place.batch.equals(batch));
    }

    private List<Batch> batches(String path) {
        byte[] content = disk().soundContent(path);
        List<Batch> batches = new ArrayList<>();
        BatchCursor cursor = new BatchCursor().wrap(new UnsafeBuffer(content), 0, content.length);
        while (cursor.next() == BatchCursor.Step.BATCH) {
            RecordBatch batch = cursor.batch();
            batches.add(new Batch(batch.baseOffset(), batch.nextOffset(), batch.bufferOffset(), batch.sizeBytes()));
        }
        return batches;
    }

    private void begin(FaultKind kind, long nanos, CorruptBatches batches) {
        site.world().in(nanos, begin(kind, batches).episode::end);
    }

    private Corruption begin(FaultKind kind, CorruptBatches batches) {
        recorder.reachedIf(RunSituation.SEVERAL_CORRUPTIONS, isActive());
        Corruption corruption = new Corruption(kind, batches);
        corruptions.add(corruption);
        for (Place place : batches.places) {
            new WarmCorruption(site.world(), recorder).onCorrupted(server.node(), place.partition, place.path,
                    place.batch.position, place.batch.sizeBytes, () -> corruptions.contains(corruption));
        }
        if (!batches.places.isEmpty()) {
            budget.logCorrupt(server);
        }
        return corruption;
    }

    /** The incarnation that has loaded its logs, or 0. A node loads them after it has the metadata, and then serves. */
    private int loadedIncarnation() {
        return server.node().bootstrap() == null ? 0 : server.node().incarnation();
    }

    /**
     * Picks a random position in the batch's length field, its header from the magic byte on, or its records, if any.
     */
    private static int place(RandomSource random, int sizeBytes) {
        int kind = random.nextInt(6);
        if (kind > 2 && sizeBytes > RecordBatch.HEADER_SIZE_BYTES) {
            return RecordBatch.HEADER_SIZE_BYTES + random.nextInt(sizeBytes - RecordBatch.HEADER_SIZE_BYTES);
        }
        return kind == 0 ? LENGTH_AT + random.nextInt(Integer.BYTES)
                : MAGIC_AT + random.nextInt(RecordBatch.HEADER_SIZE_BYTES - MAGIC_AT);
    }

    /** Whether a corruption fault is in progress. */
    boolean isActive() {
        return !corruptions.isEmpty();
    }

    /** Restores the bytes before a broker loses records from its disk, unless the corruption is lasting. */
    public void restore() {
        List.copyOf(corruptions).forEach(this::restore);
    }

    private void restore(Corruption corruption) {
        if (!corruption.isLasting) {
            end(corruption, true);
        }
    }

    /** Restores the bytes before startup if recovery would cut the log at them, unless the records may be lost. */
    public void beforeStart() {
        List.copyOf(corruptions).forEach(this::beforeStart);
    }

    private void beforeStart(Corruption corruption) {
        boolean wasCutAllowed = corruption.isCutAllowed;
        corruption.isCutAllowed = false;
        if (!corruptions.contains(corruption) || corruption.batches.places.stream().noneMatch(this::mayBeCut)) {
            return;
        }
        boolean isAfterPowerCut = !server.node().powered();
        boolean mayCut = (wasCutAllowed || budget.allowsCutLog(server, isAfterPowerCut))
                && isReplicated(corruption.batches);
        if (site.excuses(FaultExcuse.CORRUPT_END_RESTORED, !mayCut)) {
            end(corruption, true);
            return;
        }
        corruption.batches.places.forEach(place -> budget.logCut(server, place.partition));
        recorder.reached(RunSituation.CORRUPT_END_RECOVERED);
        recorder.reachedIf(RunSituation.CORRUPT_END_AFTER_POWER_CUT, isAfterPowerCut);
        makeLasting(corruption);
    }

    /** Whether no flushed batch follows this batch. */
    private boolean mayBeCut(Place place) {
        return place.batch.nextOffset >= recoveryPoint(place.partition, place.directory);
    }

    /** After a crash, a broker ignores a checkpoint that may belong to a deleted topic with the same name. */
    private long recoveryPoint(TopicPartition partition, String directory) {
        String parent = directory.substring(0, directory.lastIndexOf('/'));
        boolean isRecreated = disk().isDirectory(parent) && disk().names(parent, true).stream()
                .filter(name -> name.startsWith(partition + ".") && name.endsWith(LogFileNames.DELETE_DIRECTORY))
                .anyMatch(name -> !Arrays.equals(topicIdFile(parent + "/" + name), topicIdFile(directory)));
        return isRecreated ? 0 : CheckpointFiles.offset(disk(), directory, LogFileNames.RECOVERY_POINTS, partition);
    }

    private byte[] topicIdFile(String directory) {
        String path = directory + "/" + LogFileNames.PARTITION_METADATA;
        return disk().isFile(path) ? disk().content(path) : new byte[0];
    }

    /**
     * Ends the corruption fault. After the bytes are restored, a node that may have noticed the corruption is
     * restarted, because it may have rebuilt its producer state without the corrupt batches.
     */
    private void end(Corruption over, boolean restores) {
        if (!corruptions.remove(over)) {
            return;
        }
        over.episode.end();
        if (restores) {
            over.batches.repair.run();
        }
        boolean noticed = server.node().incarnation() != over.loadedIncarnation || over.batches.places.stream()
                .anyMatch(place -> CorruptFiles.isMarked(disk(), server.directoryOf(place.partition)));
        boolean restarts = restores && noticed && server.node().running();
        budget.logRepaired(server, restarts);
        if (corruptions.stream().anyMatch(other -> !other.batches.places.isEmpty())) {
            budget.logCorrupt(server);
        }
        if (restarts) {
            operator.restart();
        }
        if (restores) {
            // The operator restores entire files.
            corruptions.stream().filter(over::sharesSegmentWith).toList().forEach(other -> end(other, true));
        }
    }

    private SimDisk disk() {
        return server.node().disk();
    }
}
