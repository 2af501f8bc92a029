package dev.seedlog.controller.session;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.storage.DiskCapacity;
import dev.seedlog.wire.extension.DiskUsageField;
import dev.seedlog.wire.extension.LogSizesField;
import dev.seedlog.wire.message.BrokerHeartbeatRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Collects the disk usage and log sizes that brokers report. Every heartbeat includes the disk usage. The list of log
 * sizes is large, so a broker sends it only when a heartbeat response asks for it. Apache Kafka brokers report neither.
 */
public final class StorageReports {
    private final Map<Integer, DiskUsageField> disks = new TreeMap<>();
    private final Map<Integer, ReportedSizes> sizes = new TreeMap<>();
    /** The sequence number of the latest request for log sizes. It is reset to 0 when the sizes are discarded. */
    private long round;

    /** Records a heartbeat's disk usage and log sizes, and returns whether to ask the broker for its log sizes. */
    public boolean onHeartbeat(BrokerHeartbeatRequest heartbeat) {
        DiskUsageField usage = DiskUsageField.in(heartbeat);
        if (usage == null) {
            forget(heartbeat.brokerId());
            return false;
        }
        disks.put(heartbeat.brokerId(), usage);
        LogSizesField reported = LogSizesField.in(heartbeat);
        if (reported != null && round > 0) {
            sizes.put(heartbeat.brokerId(), ReportedSizes.of(round, reported));
        }
        return owesSizes(heartbeat.brokerId(), round);
    }

    /** Asks all brokers for new sizes, and returns the number of this request. */
    public long requestSizes() {
        return ++round;
    }

    /** Whether a broker that reports disk usage has yet to send log sizes for this request or a later request. */
    public boolean owesSizes(int brokerId, long request) {
        return disks.containsKey(brokerId) && sizesOf(brokerId).round() < request;
    }

    public boolean hasRequestedSizes() {
        return round > 0;
    }

    /** Discards the log sizes to free memory. */
    public void dropSizes() {
        round = 0;
        sizes.clear();
    }

    /** The last sizes of a broker; none if it has not reported any. */
    public ReportedSizes sizesOf(int brokerId) {
        return sizes.getOrDefault(brokerId, ReportedSizes.NONE);
    }

    /** The used space of a broker's disks, without logs that it has deleted; 0 if that is unknown. */
    public long usedBytes(int brokerId) {
        DiskUsageField usage = disks.get(brokerId);
        return usage == null ? 0 : usage.usedBytes() - sizesOf(brokerId).deletedBytes(any -> true);
    }

    /** The given percentage of a broker's total disk space, in bytes; empty if the total is unknown. */
    public OptionalLong percentOfDisks(int brokerId, int percent) {
        DiskUsageField usage = disks.get(brokerId);
        return usage == null || usage.totalBytes() <= 0 ? OptionalLong.empty()
                : OptionalLong.of(DiskCapacity.maxBytes(usage.totalBytes(), percent));
    }

    /** Whether a broker's disks are known to be fuller than a limit. */
    public boolean isAbove(int brokerId, int percent) {
        return usedBytes(brokerId) > percentOfDisks(brokerId, percent).orElse(Long.MAX_VALUE);
    }

    /** The capacity of each of a broker's disks under a usage limit; empty if that is unknown. */
    public List<DiskCapacity> disksOf(int brokerId, int percent) {
        DiskUsageField usage = disks.get(brokerId);
        if (usage == null) {
            return List.of();
        }
        Map<String, List<DiskUsageField.Entry>> byFileSystem = new TreeMap<>();
        usage.directories()
                .forEach(each -> byFileSystem.computeIfAbsent(each.fileSystemId(), any -> new ArrayList<>()).add(each));
        return byFileSystem.values().stream().map(directories -> {
            List<Uuid> ids = directories.stream().map(DiskUsageField.Entry::id).toList();
            DiskUsageField.Entry disk = directories.get(0);
            return new DiskCapacity(ids, DiskCapacity.maxBytes(disk.totalBytes(), percent) - disk.usedBytes(),
                    sizesOf(brokerId).deletedBytes(ids::contains), sizesOf(brokerId).incomingBytes(ids::contains));
        }).toList();
    }

    void forget(int brokerId) {
        disks.remove(brokerId);
        sizes.remove(brokerId);
    }

    void clear() {
        disks.clear();
        dropSizes();
    }
}
