package dev.seedlog.sim.workload.partition;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.AdminClient;
import dev.seedlog.client.admin.AdminListener;
import dev.seedlog.client.admin.RecordCalls;
import dev.seedlog.env.RandomSource;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.ProtocolExcuse;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.sim.workload.history.StoredRecords;
import dev.seedlog.sim.workload.history.StoredRecords.Header;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Looks up offsets by timestamp (ListOffsets) and by leader epoch (OffsetForLeaderEpoch), and compares the results with
 * the records that were read. Lookups also find transaction markers and aborted records, which {@link StoredRecords}
 * provides. Nothing is produced during the lookups, but a result may skip records that a replica has removed since.
 */
final class OffsetLookups {

    private static final int TIMESTAMPS = 3;
    private static final int EPOCHS = 2;
    private static final long NONE = -1;

    private final Workload workload;
    private final AdminClient admin;
    private final RandomSource random;
    private final Map<TopicPartition, NavigableMap<Long, Header>> partitions = new TreeMap<>();
    private final List<TopicPartition> pending = new ArrayList<>();

    OffsetLookups(Workload workload, AdminClient admin, RandomSource random) {
        this.workload = workload;
        this.admin = admin;
        this.random = random;
    }

    /** The partitions with lookups that have no result yet. */
    List<TopicPartition> pending() {
        return pending.stream().distinct().sorted().toList();
    }

    /** Adds a record that was read. */
    void read(TopicPartition partition, RecordReader record) {
        partitions.computeIfAbsent(partition, unseen -> new TreeMap<>())
                .put(record.offset(), Header.of(record));
    }

    /** Discards the records of a partition, because its log has changed. */
    void forget(TopicPartition partition) {
        partitions.remove(partition);
    }

    /** Looks up offsets of a partition that was read up to {@code end}. */
    void ask(TopicPartition partition, long end) {
        NavigableMap<Long, Header> read = partitions.remove(partition);
        TopicPlan topic = workload.topic(partition.topic());
        StoredRecords stored = workload.recorder().storedRecords();
        if (read == null || workload.recorder().excuses(ProtocolExcuse.DELETED_TOPIC, topic.churned())) {
            return;
        }
        if (!topic.transactional()) {
            new Lookups(partition, read, end).ask();
        } else if (stored != null) {
            NavigableMap<Long, Header> all = new TreeMap<>(stored.transactionalRecords(partition).headMap(end));
            all.putAll(read);
            new Lookups(partition, all, end).ask();
        }
    }

    /** The lookups in one partition. */
    private final class Lookups {
        private final TopicPartition partition;
        private final TopicPlan topic;
        private final NavigableMap<Long, Header> records;
        private final long endOffset;

        Lookups(TopicPartition partition, NavigableMap<Long, Header> records, long endOffset) {
            this.partition = partition;
            this.topic = workload.topic(partition.topic());
            this.records = records;
            this.endOffset = endOffset;
        }

        void ask() {
            List<Header> all = new ArrayList<>(records.values());
            for (int i = 0; i < TIMESTAMPS; i++) {
                askTimestamp(all.get(random.nextInt(all.size())).timestampMs() + random.nextInt(2));
            }
            askMaxTimestamp();
            for (int i = 0; i < EPOCHS; i++) {
                int epoch = all.get(random.nextInt(all.size())).epoch();
                askEpoch(epoch);
                // Truncation cuts logs and indexes at the start of an epoch, so errors are most likely there.
                askTimestamp(
                        all.stream().filter(each -> each.epoch() == epoch).findFirst().orElseThrow().timestampMs());
            }
        }

        private void askTimestamp(long timestampMs) {
            List<Long> matches = offsetsWhere(record -> record.timestampMs() >= timestampMs);
            call(partition, RecordCalls.offset(partition, timestampMs),
                    found -> checkFirst("timestamp " + timestampMs, found, matches));
        }

        private void askMaxTimestamp() {
            List<Long> latestFirst = records.entrySet().stream()
                    .sorted(Comparator.comparingLong(each -> -each.getValue().timestampMs())).map(Map.Entry::getKey)
                    .toList();
            call(partition, RecordCalls.offset(partition, RecordCalls.MAX_TIMESTAMP),
                    found -> {
                        boolean isDeleted = found != NONE && found < records.firstKey() && areRemoved(List.of(found));
                        if (!workload.recorder().excuses(ProtocolExcuse.MAX_TIMESTAMP_DELETED, isDeleted)) {
                            checkFirst("the largest timestamp", found, latestFirst);
                        }
                    });
        }

        /** The result must be the first of the candidates that has not been removed. */
        private void checkFirst(String what, long found, List<Long> candidates) {
            long expected = candidates.isEmpty() ? NONE : candidates.get(0);
            boolean isCandidate = found == NONE || candidates.contains(found);
            check(what, found, expected, isLateMarker(found)
                    || (isCandidate && areRemoved(candidates.stream().takeWhile(offset -> offset != found).toList())));
        }

        /** An epoch ends after its last record, after removed records that followed it, or at lost records. */
        private void askEpoch(int epoch) {
            List<Long> offsets = offsetsWhere(record -> record.epoch() == epoch);
            long expected = offsets.getLast() + 1;
            call(partition, RecordCalls.epochEnd(partition, epoch), result -> {
                long found = result.endOffset();
                boolean isInLog = found <= endOffset || isLateMarker(found - 1);
                boolean followsRemovedRecords = found > expected && isInLog
                        && areRemoved(LongStream.range(expected, Math.min(found, endOffset)).boxed().toList());
                boolean precedesLostRecords = found < expected && areLost(found, expected);
                check("the end of epoch " + epoch, found, expected, followsRemovedRecords || precedesLostRecords);
            });
        }

        private boolean areLost(long fromOffset, long toOffset) {
            List<Long> offsets = LongStream.range(fromOffset, toOffset).boxed().toList();
            return offsets.stream().allMatch(offset -> workload.recorder().isDiscarded(partition, offset))
                    && areRemoved(offsets);
        }

        private List<Long> offsetsWhere(Predicate<Header> condition) {
            return records.keySet().stream().filter(offset -> condition.test(records.get(offset))).toList();
        }

        /** A coordinator may repeat a marker after the partition was read. */
        private boolean isLateMarker(long offset) {
            return offset >= endOffset && topic.transactional()
                    && requireNonNull(workload.recorder().storedRecords()).transactionalRecords(partition)
                            .containsKey(offset);
        }

        /** The logs of a real cluster are unknown, so its cleanup policy decides. */
        private boolean areRemoved(List<Long> offsets) {
            StoredRecords stored = workload.recorder().storedRecords();
            if (offsets.isEmpty()) {
                return true;
            } else if (stored == null) {
                return !workload.recorder().keepsAllRecords(topic.name());
            }
            LongPredicate isRemoved = stored.removedOffsets(partition);
            return offsets.stream().allMatch(isRemoved::test);
        }

        private void check(String what, long found, long expected, boolean isExplained) {
            Recorder recorder = workload.recorder();
            recorder.reachedIf(RunSituation.INNER_OFFSET_LOOKED_UP, found == expected && expected > 0);
            recorder.reachedIf(RunSituation.TRANSACTIONAL_OFFSET_LOOKED_UP, topic.transactional());
            if (found != expected && !isExplained) {
                recorder.broken("wrong-offset", Scope.of(partition),
                        partition + ": " + what + " was returned as offset " + found + ", but is at " + expected);
            }
        }
    }

    private <T> void call(TopicPartition partition, AdminCall<T> question, Consumer<T> then) {
        pending.add(partition);
        admin.call(question, new AdminListener<>() {
            @Override
            public void onDone(@Nullable T response) {
                pending.remove(partition);
                then.accept(response);
            }

            @Override
            public void onFailed(ErrorCode error, @Nullable String message, boolean certain) {
                workload.errors().checkAdmin(question.api(), error);
                pending.remove(partition);
                call(partition, question, then);
            }
        });
    }
}
