package dev.seedlog.log.recovery;

import dev.seedlog.env.DiskFile;
import dev.seedlog.log.file.TruncationMarker;
import dev.seedlog.log.segment.Segment;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the file and directory changes made by recovery that must be flushed before the log is used. If recovery
 * truncates the log, this class also creates the marker file that identifies an unfinished truncation after another
 * crash.
 */
final class RecoveryChanges {

    private final RecoveringLog log;
    private final List<DiskFile> files = new ArrayList<>(0);
    private boolean directoryChanged;
    private boolean truncationMarked;

    RecoveryChanges(RecoveringLog log) {
        this.log = log;
    }

    /** Files were created, renamed or deleted. */
    void onDirectoryChanged() {
        directoryChanged = true;
    }

    boolean isDirectoryChanged() {
        return directoryChanged;
    }

    /** The files to flush, in order. */
    List<DiskFile> files() {
        return files;
    }

    void add(DiskFile file) {
        files.add(file);
    }

    void remove(DiskFile file) {
        files.remove(file);
    }

    void addIndexes(Segment segment) {
        files.addAll(segment.indexes().files());
    }

    void removeIndexes(Segment segment) {
        files.removeAll(segment.indexes().files());
    }

    void removeAllFiles() {
        files.clear();
    }

    /** The last process has left a {@link TruncationMarker}. */
    void onTruncationMarkerFound() {
        truncationMarked = true;
    }

    /** Creates the truncation marker, so that the next process flushes the truncation if this process also crashes. */
    void beforeTruncation() {
        directoryChanged = true;
        if (!truncationMarked) {
            truncationMarked = true;
            TruncationMarker.put(log.context.disk(), log.directory);
        }
    }

    /** Whether this process or the previous process started a truncation. */
    boolean isTruncationMarked() {
        return truncationMarked;
    }
}
