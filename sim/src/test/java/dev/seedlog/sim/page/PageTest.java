package dev.seedlog.sim.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.PlanGenerator;
import dev.seedlog.sim.replay.Run;
import dev.seedlog.sim.report.MemberNames;
import dev.seedlog.sim.report.RecordEvent;
import dev.seedlog.sim.report.TimedEvent;
import dev.seedlog.sim.report.Violation;
import dev.seedlog.sim.run.SeedRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The content of timeline pages. {@code ci/sim/check-page.sh} uses them in a browser. */
class PageTest {

    private static final long SECOND = 1_000_000_000;
    private static final String CONTENT = "application/octet-stream\">";

    private final List<List<?>> marks = new ArrayList<>();
    @TempDir
    private Path dir;
    private String html;
    private JsonObject head;

    private void writeAndRead(Page page) throws IOException {
        page.write(dir.resolve("page.html"));
        html = Files.readString(dir.resolve("page.html"));
        int from = html.indexOf(CONTENT) + CONTENT.length();
        byte[] packed = Base64.getDecoder().decode(html.substring(from, html.indexOf('<', from)));
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed))) {
            List<JsonObject> lines = new String(in.readAllBytes(), UTF_8).lines().map(JsonObject::parse).toList();
            head = lines.get(0);
            lines.stream().skip(1).forEach(line -> line.list("marks").forEach(mark -> marks.add((List<?>) mark)));
        }
    }

    @Test
    void anEmptyHistoryGivesAPageWithoutMarks() throws IOException {
        writeAndRead(new Page("empty", "valid", "", List.of()));

        assertEquals(List.of(), marks);
    }

    @Test
    void namesNeverStandInTheHtml() throws IOException {
        String name = "</script><img src=x>";
        Page page = new Page(name, "valid", name, List.of(new Violation(name, name, 0, List.of(name))));
        page.add(new Mark(Mark.Kind.OPERATION, name, 0, name).about(Mark.partition(name)));

        writeAndRead(page);

        assertFalse(html.contains("<img"));
        assertEquals(name, marks.get(0).get(1));
    }

    @Test
    void ofTooManyMarksThoseNearTheViolationAreKept() throws IOException {
        Page page = new Page("", "", "", List.of(new Violation("lost-write", "", 60_000 * SECOND, List.of())));
        page.keep(page.add(new Mark(Mark.Kind.FLUSH, "node-1", 0, "evidence")));
        for (long time = 1; time < 100_000; time++) {
            page.add(new Mark(Mark.Kind.FLUSH, "node-1", time * SECOND, ""));
        }

        writeAndRead(page);

        assertEquals(List.of("Of 100,000 flush events, the timeline shows the 50,000 from 35000.000s to 84999.000s."),
                head.list("notes"));
        assertEquals("evidence", marks.get(0).get(4));
    }

    @Test
    void ownersFollowTheCommittedDecisionsOfAGroup() throws IOException {
        Subject group = Subject.group("g");
        Page page = new Page("", "", "", List.of());
        page.addNode("node-1", "");
        NodeLanes lanes = new NodeLanes(page);
        Stream.of(new RecordEvent.Assigned(group, 1, List.of(new RecordEvent.Assigned.Share("old", "", "[a-0, a-1]"))),
                new CoordinatorEvent.MemberAssigned(group, "new", 2, "a-0", "a-1"),
                new CoordinatorEvent.MemberAssigned(group, "truncated", 3, "", ""),
                new RecordEvent.MemberEpoch(group, "new", "", 2),
                new CoordinatorEvent.MemberAssigned(group, "new", -1, "", ""))
                .forEach(event -> lanes.add(new TimedEvent(0, "node-1", event)));
        MemberNames names = new MemberNames();
        names.add("new", "reader");
        lanes.complete(names);

        writeAndRead(page);

        assertEquals("[[true, [[old, 1, a-0 a-1, ]]], [false, [[reader, 2, a-0, a-1]]], [], [], [false, []]]",
                marks.stream().map(mark -> mark.get(8)).toList().toString());
        assertEquals("group g: reader is removed", marks.get(4).get(4));
    }

    @Test
    @Tag("slow")
    void aRecordedRunKeepsItsHashAndHasMarksOfAllKinds() throws IOException {
        Plan plan = PlanGenerator.generate(2);

        writeAndRead(RunRecording.pageOf("seed 2", new Run(plan, SeedRun.run(plan))));

        assertEquals(List.of(), head.list("notes"));
        for (Mark.Kind kind : Mark.Kind.values()) {
            assertTrue(marks.stream().anyMatch(mark -> mark.get(0).equals(kind.word())), kind.word());
        }

        assertTrue(marks.stream().anyMatch(mark -> mark.get(4).equals("leader, epoch 0")));
    }
}
