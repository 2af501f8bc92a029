package dev.seedlog.sim.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.env.event.Subject;
import dev.seedlog.histories.ValidOrder;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.ReportJson;
import dev.seedlog.sim.report.Violation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * Collects the data for the timeline viewer and writes it as an HTML file. If there are too many marks (points, bars
 * and arrows) of one kind, only the marks closest to the first violation are kept, and the viewer shows a notice.
 *
 * <p>The data is embedded as compressed, Base64-encoded JSON lines, so names in the data cannot be interpreted as HTML.
 */
public final class Page {

    private static final List<String> SCRIPTS = List.of("model.js", "chart.js", "panels.js", "topics.js", "main.js");
    private static final int MARKS_PER_LINE = 1000;

    private final JsonObject head = new JsonObject();
    private final JsonObject coordinatorPartitions = new JsonObject();
    private final List<Violation> violations;
    private final long focusNanos;
    private final Map<String, String> nodes = new LinkedHashMap<>();
    private final Map<Mark.Kind, Deque<Mark>> marks = new EnumMap<>(Mark.Kind.class);
    private final Map<Mark.Kind, Long> dropped = new EnumMap<>(Mark.Kind.class);
    private final List<Mark> evidence = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param verdict the verdict in a word
     * @param summary describes the run in a line
     */
    public Page(String title, String verdict, String summary, List<Violation> violations) {
        head.put("title", title).put("verdict", verdict).put("summary", summary);
        this.violations = violations;
        this.focusNanos = violations.isEmpty() ? 0 : violations.get(0).nanos();
    }

    List<Violation> violations() {
        return violations;
    }

    /** Declares the lane of a node. All other lanes belong to clients. */
    void addNode(String name, String roles) {
        nodes.putIfAbsent(name, roles);
    }

    void focusOn(List<String> processes) {
        head.put("application", processes);
    }

    boolean hasNode(String name) {
        return nodes.containsKey(name);
    }

    /** Declares the partition that stores a group or a transactional id. */
    void addCoordinatorPartition(Subject subject, Subject partition) {
        coordinatorPartitions.put(subject.toString(), partition.toString());
    }

    /** Adds a sentence that the reader must know. */
    void addNote(String sentence) {
        notes.add(sentence);
    }

    /** Adds a mark. Marks of the same kind must be added in order of start time. */
    Mark add(Mark mark) {
        Deque<Mark> kept = marks.computeIfAbsent(mark.kind(), unseen -> new ArrayDeque<>());
        if (kept.size() == mark.kind().maxCount()) {
            dropped.merge(mark.kind(), 1L, Long::sum);
            if (mark.beginNanos() - focusNanos >= focusNanos - kept.getFirst().beginNanos()) {
                return mark;
            }
            kept.removeFirst();
        }
        kept.add(mark);
        return mark;
    }

    /** Keeps a mark that shows a violation, even if its neighbors are dropped. */
    void keep(Mark mark) {
        evidence.add(mark);
    }

    /** Sets the final topics and groups of a test. */
    void setState(JsonObject state) {
        head.put("state", state);
    }

    /** Writes the timeline viewer's HTML file. */
    public void write(Path file) throws IOException {
        Files.writeString(file, toHtml());
    }

    String toHtml() {
        try {
            StringBuilder scripts = new StringBuilder();
            for (String script : SCRIPTS) {
                scripts.append(resource(script));
            }
            return resource("page.html").replace("/*STYLE*/", resource("page.css")).replace("/*SCRIPTS*/", scripts)
                    .replace("/*CONTENT*/", content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String content() throws IOException {
        List<String> allNotes = new ArrayList<>(notes);
        List<Mark> all = new ArrayList<>(evidence.stream().distinct().toList());
        marks.forEach((kind, kept) -> {
            kept.stream().filter(mark -> !evidence.contains(mark)).forEach(all::add);
            if (dropped.containsKey(kind)) {
                allNotes.add(String.format(Locale.ROOT, "Of %,d %s events, the timeline shows the %,d from %s to %s.",
                        kept.size() + dropped.get(kind), kind.word(), kept.size(),
                        Report.seconds(kept.getFirst().beginNanos()), Report.seconds(kept.getLast().beginNanos())));
            }
        });
        head.put("notes", allNotes).put("violations", violations.stream().map(Page::json).toList())
                .put("coordinatorPartitions", coordinatorPartitions)
                .put("nodes", nodes.entrySet().stream().map(node -> List.of(node.getKey(), node.getValue())).toList());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Writer out = new OutputStreamWriter(new GZIPOutputStream(bytes), UTF_8)) {
            out.write(head.toString());
            for (int from = 0; from < all.size(); from += MARKS_PER_LINE) {
                List<Mark> line = all.subList(from, Math.min(all.size(), from + MARKS_PER_LINE));
                out.write("\n" + new JsonObject().put("marks", line.stream().map(Mark::row).toList()));
            }
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static JsonObject json(Violation violation) {
        JsonObject json = new JsonObject().put("kind", violation.kind()).put("subjects", ReportJson.subjects(violation))
                .put("what", violation.what()).put("begin", violation.fromNanos()).put("end", violation.nanos())
                .put("lines", violation.operations());
        ValidOrder order = violation.order();
        return order == null ? json : json.put("order", json(order));
    }

    private static JsonObject json(ValidOrder order) {
        return new JsonObject().put("length", order.length()).put("impossible", order.impossible()).put("steps",
                order.lastSteps().stream().map(step -> List.of(step.invocation(), step.state())).toList());
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = requireNonNull(Page.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
