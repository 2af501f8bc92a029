package dev.seedlog.sim.page;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.report.Report;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.workload.history.Scope;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Builds the timeline viewer for a test on real brokers, with the test's final topics and groups. */
public final class TestPage {

    /** The viewer shows a test's failure like a violation of this kind. */
    private static final String FAILURE = "failure";

    private final Page page;
    private final Set<String> clients = new LinkedHashSet<>();

    /**
     * Starts a page.
     *
     * @param failure the test's failure message; empty if the test has not failed
     * @param focusNanos the time from which the failure's explanation starts
     * @param nowNanos the time since the test started
     */
    public TestPage(String title, String failure, long focusNanos, long nowNanos, List<String> brokers) {
        List<Violation> failures = failure.isEmpty() ? List.of()
                : List.of(new Violation(FAILURE, Scope.CLUSTER, failure, focusNanos, nowNanos, List.of()));
        page = new Page(title, failure.isEmpty() ? "snapshot" : "failed", "after " + Report.seconds(nowNanos),
                failures);
        brokers.forEach(broker -> page.addNode(broker, ""));
    }

    /** Adds the next event to the lane of a broker, a client or an application. */
    public void addEvent(long nanos, String lane, String text, boolean isFault) {
        add(new Mark(isFault ? Mark.Kind.FAULT : Mark.Kind.LOG, lane, nanos, text), lane);
    }

    /** Adds the next event, which concerns the records from one offset to another, inclusive. */
    public void addRecordEvent(long nanos, String lane, String text, TopicPartition partition, long first, long last) {
        add(new Mark(Mark.Kind.LOG, lane, nanos, text).about(Mark.partition(partition.toString())).status("records")
                .data(first, last), lane);
    }

    private void add(Mark mark, String lane) {
        page.add(mark);
        if (!page.hasNode(lane)) {
            clients.add(lane);
        }
    }

    /** Adds a sentence that says what was left out. */
    public void addNote(String sentence) {
        page.addNote(sentence);
    }

    /** Returns the HTML. {@code state} has the topics and groups, in the form that {@code topics.js} reads. */
    public String toHtml(JsonObject state) {
        page.focusOn(List.copyOf(clients));
        page.setState(state);
        return page.toHtml();
    }
}
