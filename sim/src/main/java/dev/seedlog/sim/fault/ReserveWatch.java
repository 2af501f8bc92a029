package dev.seedlog.sim.fault;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.event.Subject;
import dev.seedlog.record.BatchCursor;
import dev.seedlog.sim.cluster.ServerNode;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import java.util.regex.Pattern;

/**
 * Checks that a node stops appending user records once its free disk space falls below half of the configured disk
 * reserve. Additional appends of up to a quarter of the reserve are tolerated, because the node needs time to notice
 * that another program has filled the disk.
 */
final class ReserveWatch {

    private static final int UNNOTICED_PART = 4;
    /** Matches segment files, except in internal topics and in the destination logs of log directory moves. */
    private static final Pattern USER_SEGMENT = Pattern.compile(".*/(?!__)[^/]+-\\d+/\\d+\\.log");

    private final ServerNode server;
    private final Recorder recorder;
    private long takenBytes;

    ReserveWatch(ServerNode server, Recorder recorder) {
        this.server = server;
        this.recorder = recorder;
    }

    /** The configured reserve of a node; 0 if it has the default. */
    static long reserveBytesOf(ServerNode server) {
        return Long.parseLong(server.setting(BrokerConfigKeys.SEEDLOG_DISK_RESERVE_BYTES.name(), "0"));
    }

    void onAppend(String path, BufferSlice batches) {
        long reserveBytes = reserveBytesOf(server);
        recorder.reachedIf(RunSituation.DISK_RESERVE_REACHED, server.node().disk().freeBytes() < reserveBytes);
        if (server.node().disk().freeBytes() >= reserveBytes / 2) {
            takenBytes = 0;
        } else if (USER_SEGMENT.matcher(path).matches()) {
            BatchCursor cursor = new BatchCursor().wrap(batches.buffer(), batches.offset(), batches.lengthBytes());
            while (cursor.next() == BatchCursor.Step.BATCH) {
                takenBytes += cursor.batch().isControl() ? 0 : cursor.batch().sizeBytes();
            }
            if (takenBytes > reserveBytes / UNNOTICED_PART) {
                recorder.broken("disk-reserve-used", Scope.of(Subject.node(server.node().name())), server.node()
                        + " wrote " + takenBytes + " bytes of records into its reserved disk space, the last to "
                        + path);
                takenBytes = 0;
            }
        }
    }
}
