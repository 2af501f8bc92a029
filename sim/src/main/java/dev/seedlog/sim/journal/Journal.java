package dev.seedlog.sim.journal;

import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.page.RunRecording;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.report.MemberNames;
import dev.seedlog.sim.report.Note;
import dev.seedlog.sim.report.RecordEvent;
import dev.seedlog.sim.report.TimedEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of a test from the application developer's point of view, for use in failure reports.
 * When the journal is full, the oldest events are dropped.
 */
public final class Journal {

    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_CHARACTERS = 2_000;
    private static final int MAX_REQUEST_BYTES = 16 << 20;

    /** The kinds of entries. */
    public enum Kind {
        /** A request, with the checksum of its bytes. */
        REQUEST,
        /** A log line of a library, or an event of the cluster that the application need not notice. */
        DETAIL,
        /** A poll, an acknowledgement, a commit or a log line of the application. */
        STEP,
        /** A fault, a restart or a rebalance. */
        TURNING_POINT
    }

    /** An event and the records or request that it concerns. The text is built lazily, when a report needs it. */
    public record Entry(long nanos, String source, Kind kind, Supplier<String> text, @Nullable RecordRange records,
            byte @Nullable [] request) {

        public Line line() {
            return new Line(nanos, source, text.get(), 1);
        }
    }

    private final LongSupplier nowNanos;
    private final CommittedRecords records;
    private final MemberNames memberNames;
    private final @Nullable RunRecording page;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long requestBytes;
    private long droppedCount;

    public Journal(LongSupplier nowNanos, CommittedRecords records, MemberNames memberNames,
            @Nullable RunRecording page) {
        this.nowNanos = nowNanos;
        this.records = records;
        this.memberNames = memberNames;
        this.page = page;
    }

    public CommittedRecords records() {
        return records;
    }

    /** Adds an event of a process. */
    public void add(String process, Kind kind, String text, @Nullable RecordRange about) {
        String kept = shorten(text);
        add(new Entry(nowNanos.getAsLong(), process, kind, () -> kept, about, null));
        if (page != null && kind.compareTo(Kind.STEP) >= 0) {
            page.addOfClient(new TimedEvent(nowNanos.getAsLong(), process,
                    new Note(about == null ? Subject.THIS_NODE : Subject.of(about.partition()), kept)));
        }
    }

    /** Adds an event that is reported after it happened, and keeps the entries in the order of their times. */
    public void addPast(long nanos, String process, Kind kind, String text) {
        Deque<Entry> later = new ArrayDeque<>();
        while (!entries.isEmpty() && entries.getLast().nanos > nanos) {
            later.addFirst(entries.removeLast());
        }
        String kept = shorten(text);
        add(new Entry(nanos, process, kind, () -> kept, null, null));
        later.forEach(this::add);
    }

    private static String shorten(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + " ...";
    }

    /** Adds a request. Request bytes are retained for comparing two runs, until the run reaches a size limit. */
    public void addRequest(String process, String text, byte[] bytes) {
        requestBytes += bytes.length;
        add(new Entry(nowNanos.getAsLong(), process, Kind.REQUEST, () -> text, null,
                requestBytes <= MAX_REQUEST_BYTES ? bytes : null));
    }

    /** Adds a broker or host event. */
    public void add(TimedEvent timed, Kind kind) {
        add(new Entry(timed.nanos(), timed.node(), kind, () -> memberNames.apply(timed.textWithSubject()), null, null));
    }

    /** Whether a broker event changes the partition assignment of a group. */
    public static boolean isRebalance(Event event) {
        return event instanceof RecordEvent.Assigned || event instanceof CoordinatorEvent.MemberAssigned
                || event instanceof CoordinatorEvent.Converted;
    }

    public void onJoined(String memberId, String process) {
        memberNames.add(memberId, process);
    }

    private void add(Entry entry) {
        if (entries.size() == MAX_ENTRIES) {
            entries.removeFirst();
            droppedCount++;
        }
        entries.add(entry);
    }

    /** The number of oldest entries that were dropped because the journal was full. */
    public long droppedCount() {
        return droppedCount;
    }

    public List<Entry> entries(Predicate<Kind> isWanted) {
        return entries.stream().filter(entry -> isWanted.test(entry.kind)).toList();
    }

    public List<Line> lines() {
        return entries.stream().map(Entry::line).toList();
    }
}
