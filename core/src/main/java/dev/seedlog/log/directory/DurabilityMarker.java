package dev.seedlog.log.directory;

import dev.seedlog.base.Uuid;
import dev.seedlog.env.Disk;
import dev.seedlog.env.DiskDone;
import dev.seedlog.env.DiskException;
import dev.seedlog.log.file.FileReplacement;
import dev.seedlog.log.file.LogFileNames;
import dev.seedlog.log.file.SmallFiles;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a log directory still has all records that the broker had at its last registration. This is the case
 * if
 * <ul>
 * <li>the broker was shut down cleanly, or
 * <li>the machine was not rebooted since: the page cache keeps the writes of a killed process, and a process writes
 * records before it acknowledges them, or
 * <li>all acknowledged records were flushed, in this run and in all runs since the last flush of the whole directory.
 * </ul>
 *
 * <p>It is not the case if a flush failed, because the page cache may drop the unflushed pages later. A failed write or
 * read takes the directory offline, but loses no records.
 *
 * <p>The marker names a registration by the process that requested it. It must be durable before the new run writes
 * anything, which is before the controller assigns a broker epoch. The process may die in between. So the marker stays
 * valid for the previous registration, too, until the next process learns which one the controller has.
 *
 * <p>Limitation: it does not detect a file system that lost its device and was mounted again without a reboot.
 */
public final class DurabilityMarker {

    private static final Logger LOGGER = LoggerFactory.getLogger(DurabilityMarker.class);

    private final Disk disk;
    private final String directory;
    private DurabilityRecord kept = DurabilityRecord.NONE;
    private final List<Uuid> history = new ArrayList<>();
    private List<Uuid> earlierProcesses = List.of();
    private boolean wasRegistered;
    private @Nullable FileReplacement writing;
    private final List<DiskDone> awaitingLoss = new ArrayList<>(0);
    private boolean lossNoted;
    private boolean withdrawn;
    private boolean ours;
    private boolean machineWasBooted;

    DurabilityMarker(Disk disk, String directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Reads the file of earlier runs; {@code stoppedAtBrokerEpoch} comes from the clean shutdown marker. */
    void load(boolean stoppedCleanly, long stoppedAtBrokerEpoch) {
        byte[] bytes = SmallFiles.read(disk, path());
        DurabilityRecord found = bytes == null ? DurabilityRecord.NONE : DurabilityRecord.decode(bytes);
        boolean sameBoot = !found.bootId().isEmpty() && found.bootId().equals(disk.bootId());
        boolean trusted = found.durable() || sameBoot;
        ours = bytes != null;
        earlierProcesses = found.history();
        history.addAll(earlierProcesses);
        machineWasBooted = ours && !sameBoot;
        wasRegistered = !found.incarnations().isEmpty();
        kept = new DurabilityRecord(disk.bootId(), stoppedCleanly || trusted && found.durable(),
                stoppedCleanly ? stoppedAtBrokerEpoch
                        : trusted ? found.stoppedAtBrokerEpoch() : CleanShutdownMarker.NO_EPOCH,
                trusted ? found.incarnations() : List.of());
    }

    /** Whether Seedlog has used this directory; otherwise only Kafka may have. */
    boolean isOurs() {
        return ours;
    }

    /** The last processes that used the directory before this one; empty if they are not known. */
    public List<Uuid> earlierProcesses() {
        return earlierProcesses;
    }

    /** Whether the directory has lost nothing since this registration. */
    public boolean hasAllDataSince(Uuid incarnation, long brokerEpoch) {
        return kept.hasAllDataSince(incarnation, brokerEpoch);
    }

    /** Whether a broker with this epoch shut down cleanly, and the directory has lost nothing since. */
    public boolean wasStoppedAt(long brokerEpoch) {
        return brokerEpoch >= 0 && kept.stoppedAtBrokerEpoch() == brokerEpoch;
    }

    /**
     * Whether the machine may have been booted since Seedlog last registered with this directory. False for a directory
     * that only Kafka has used, because it is not known.
     */
    boolean machineWasBooted() {
        return machineWasBooted;
    }

    /**
     * Whether a broker that is registered without this directory can add it again without counting as one that lost
     * data. It can if the directory has lost nothing since it was part of a registration, or if its losses do not
     * matter.
     *
     * @param counted whether a replica in it is in an ISR or ELR
     */
    public boolean mayReturn(boolean counted) {
        return kept.hasAnyRegistration() || wasRegistered && !counted;
    }

    /** Stores the information of the clean shutdown marker, before that marker is deleted. */
    void keep(DiskDone done) {
        write(kept, done);
    }

    /** A log is missing: the directory counts as one that lost data. {@link #keep} makes that durable. */
    void distrust() {
        kept = DurabilityRecord.NONE;
    }

    /** A log lacks records: the directory counts as one that lost data. {@code done} is called when that is durable. */
    void lose(DiskDone done) {
        if (lossNoted) {
            done.onDone(null);
            return;
        }
        awaitingLoss.add(done);
        if (awaitingLoss.size() == 1) {
            kept = DurabilityRecord.NONE;
            write(kept, this::onLossNoted);
        }
    }

    private void onLossNoted(@Nullable DiskException failure) {
        lossNoted = failure == null;
        List<DiskDone> callbacks = List.copyOf(awaitingLoss);
        awaitingLoss.clear();
        callbacks.forEach(each -> each.onDone(failure));
    }

    /**
     * Records that a process is about to register; {@code done} is called when that is durable.
     *
     * @param registered the currently registered process; null if there is none, or if this one reports lost data: then
     *     the marker only covers records from now on
     * @param acksFlushed whether every acknowledged record is flushed from now on
     */
    void begin(Uuid incarnation, @Nullable Uuid registered, boolean acksFlushed, DiskDone done) {
        List<Uuid> incarnations = new ArrayList<>(registered == null ? List.of() : kept.incarnationsFrom(registered));
        incarnations.add(incarnation);
        history.add(incarnation);
        // Records that earlier runs left only in the page cache are still not durable.
        kept = new DurabilityRecord(disk.bootId(), acksFlushed && (registered == null || kept.durable()),
                registered == null ? CleanShutdownMarker.NO_EPOCH : kept.stoppedAtBrokerEpoch(), incarnations);
        write(kept, done);
    }

    private void write(DurabilityRecord record, DiskDone done) {
        abandon();
        if (withdrawn) {
            done.onDone(null);
        } else {
            writing = FileReplacement.start(disk, directory, LogFileNames.RUN, record.withHistory(history).encode(),
                    done);
        }
    }

    /** Abandons a running write of the file. */
    void abandon() {
        if (writing != null) {
            writing.abandon();
        }
    }

    /** A flush failed: the directory counts as one that lost data from now on. */
    void withdraw() {
        withdrawn = true;
        abandon();
        kept = DurabilityRecord.NONE;
        try {
            // An empty file still shows that Seedlog has used the directory.
            SmallFiles.emptyIfExists(disk, path());
        } catch (DiskException e) {
            LOGGER.error("{} could not be emptied; it must be before the next start, because a flush failed", path(),
                    e);
        }
    }

    private String path() {
        return directory + "/" + LogFileNames.RUN;
    }
}
