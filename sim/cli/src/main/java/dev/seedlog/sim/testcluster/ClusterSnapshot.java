package dev.seedlog.sim.testcluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.metadata.InternalTopics;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.sim.journal.CommittedRecord;
import dev.seedlog.sim.journal.CommittedRecords;
import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.journal.RecordRange;
import dev.seedlog.sim.page.TestPage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Builds the page that shows the current test's events, topics and groups. The page's size is limited. */
final class ClusterSnapshot {

    private static final int MAX_EVENTS = 20_000;
    private static final int MAX_RECORDS = 5_000;
    private static final int MAX_RECORDS_PER_TOPIC = 1_000;
    private static final int MAX_OFFSETS = 2_000;
    private static final int MAX_CHARACTERS = 1_000;
    private static final Pattern POSITION = Pattern.compile("(?<![\\w.-])[\\w.-]++@\\d+");

    private final ControlledCluster cluster;
    private final TestHistory history;
    private final SchemaDecoding decoding;
    private final String failure;
    private final TestPage page;
    private int recordsLeft = MAX_RECORDS;

    /** {@code failure} is the test's failure message, or empty. */
    ClusterSnapshot(ControlledCluster cluster, String title, String failure) {
        this.cluster = cluster;
        this.history = cluster.history();
        this.decoding = new SchemaDecoding(cluster.registry().codec());
        this.failure = failure;
        this.page = new TestPage(title, shorten(failure), history.focusNanos(failure), history.nowNanos(),
                cluster.driver().nodes().stream().map(TestHistory::nameOf).toList());
    }

    String toHtml() {
        addEvents();
        JsonObject state = new JsonObject().put("topics", List.of()).put("offsets", List.of());
        try {
            state = new JsonObject().put("topics", topics()).put("offsets", offsets());
        } catch (AssertionError e) {
            page.addNote(String.valueOf(e.getMessage()));
        }
        return page.toHtml(state);
    }

    private void addEvents() {
        List<Journal.Entry> all = history.entries();
        long omitted = history.droppedCount() + Math.max(0, all.size() - MAX_EVENTS);
        if (omitted > 0) {
            page.addNote(String.format(Locale.ROOT, "The first %,d events are left out.", omitted));
        }
        for (Journal.Entry entry : all.subList(Math.max(0, all.size() - MAX_EVENTS), all.size())) {
            String text = shorten(history.textOf(entry));
            RecordRange range = entry.records();
            if (range == null) {
                page.addEvent(entry.nanos(), entry.source(), text, entry.kind() == Journal.Kind.TURNING_POINT);
            } else {
                page.addRecordEvent(entry.nanos(), entry.source(), text, range.partition(), range.first(),
                        range.last());
            }
        }
    }

    private List<JsonObject> topics() {
        return cluster.driver().metadata().topics().byId().values().stream().map(TopicImage::name)
                .filter(name -> !InternalTopics.contains(name)).sorted().map(this::topic).toList();
    }

    /** Keeps the newest records, and those that the failure names. */
    private JsonObject topic(String name) {
        List<CommittedRecord> all = new ArrayList<>(history.readRecords(records -> records.of(name)));
        all.sort(Comparator.comparingLong(record -> record.content().timestampMs()));
        int firstKept = all.size() - Math.min(recordsLeft, MAX_RECORDS_PER_TOPIC);
        Set<String> named = POSITION.matcher(failure).results().map(MatchResult::group).collect(Collectors.toSet());
        List<JsonObject> kept = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (i >= firstKept || named.contains(all.get(i).position().toString())) {
                kept.add(describe(all.get(i), history.recordIdsOf(name)));
            }
        }
        recordsLeft = Math.max(0, recordsLeft - kept.size());
        return new JsonObject().put("name", name).put("count", all.size()).put("records", kept);
    }

    private JsonObject describe(CommittedRecord record, @Nullable Function<CommittedRecord, @Nullable Object> ids) {
        JsonObject decoded = decoding.toJson(record);
        String key = decoding.text(record.content().key());
        String value = decoding.text(record.content().value());
        String id = idOf(record, ids, key == null ? value : key);
        return new JsonObject().put("partition", record.partition().toString()).put("offset", record.offset())
                .put("id", id == null ? null : shorten(id)).put("key", key == null ? null : shorten(key))
                .put("value", value == null ? null : shorten(value))
                .put("headers", shorten(record.content().headers().stream()
                        .map(header -> header.key() + ": " + CommittedRecord.text(header.value()))
                        .collect(Collectors.joining("\n"))))
                .put("error", decoded.members().getOrDefault("value_error", decoded.members().get("key_error")));
    }

    /** The id by which the last pipeline check matched the record; otherwise the fallback. */
    private static @Nullable String idOf(CommittedRecord record,
            @Nullable Function<CommittedRecord, @Nullable Object> ids, @Nullable String fallback) {
        try {
            return ids == null ? fallback : Objects.toString(ids.apply(record), null);
        } catch (AssertionError e) {
            // The check has failed on this record, or has not seen it.
            return null;
        }
    }

    private List<JsonObject> offsets() {
        List<JsonObject> rows = new ArrayList<>();
        Map<TopicPartition, long[]> recordOffsets = new HashMap<>();
        history.readRecords(CommittedRecords::offsets).forEach((group, committed) -> new TreeMap<>(committed)
                .forEach((partition, offset) -> {
                    long[] offsets = recordOffsets.computeIfAbsent(partition, this::offsetsOf);
                    int found = Arrays.binarySearch(offsets, offset);
                    rows.add(new JsonObject().put("group", shorten(group)).put("partition", partition.toString())
                            .put("offset", offset).put("lag", offsets.length - (found < 0 ? -found - 1 : found)));
                }));
        if (rows.size() > MAX_OFFSETS) {
            page.addNote(String.format(Locale.ROOT, "Only %,d of %,d offsets are shown.", MAX_OFFSETS, rows.size()));
        }
        return rows.subList(0, Math.min(rows.size(), MAX_OFFSETS));
    }

    /** The lag counts only committed records, because a consumer never commits past a trailing transaction marker. */
    private long[] offsetsOf(TopicPartition partition) {
        return history.readRecords(records -> records.of(partition.topic())).stream()
                .filter(record -> record.partition().equals(partition)).mapToLong(CommittedRecord::offset).toArray();
    }

    private static String shorten(String text) {
        return text.length() <= MAX_CHARACTERS ? text
                : text.substring(0, MAX_CHARACTERS) + " ... and " + (text.length() - MAX_CHARACTERS) + " characters";
    }
}
