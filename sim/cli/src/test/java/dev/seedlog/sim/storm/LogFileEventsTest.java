package dev.seedlog.sim.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.LogEvent;
import dev.seedlog.env.event.LogExtent;
import dev.seedlog.env.event.LogLines;
import dev.seedlog.env.event.LoggedEvent;
import dev.seedlog.env.event.QuorumEvent;
import dev.seedlog.env.event.RecoveryEvent;
import dev.seedlog.env.event.ReplicaEvent;
import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.report.Note;
import dev.seedlog.sim.report.TimedEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogFileEventsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 3);

    @Test
    void theLinesOfRolesAndTruncationsGiveTheirEventsBack() {
        LogExtent log = new LogExtent(4, 9, 7);
        for (LoggedEvent event : List.of(new ReplicaEvent.BecameLeader(ORDERS, 1, 2, log),
                new ReplicaEvent.BecameFollower(ORDERS, 1, 2, 3, log), new ReplicaEvent.StayedLeader(ORDERS, 1, 2),
                new LogEvent.Truncated(ORDERS, 9, 8, 7), new QuorumEvent.Elected(2, 5))) {
            assertEquals(event, LogFileEvents.parse(LogLines.of(event)));
        }
    }

    @Test
    void otherLinesKeepTheirSubjectAndTheirTime(@TempDir Path dir) throws IOException {
        String torn = LogLines.of(new RecoveryEvent.FoundTornTail(ORDERS, "/tmp/node-1/orders-3", 9, "it is torn", 0));
        Path file = Files.write(dir.resolve("log"), List.of("1970-01-01T00:00:01.500Z INFO  [1] CorruptTail: " + torn,
                "\tat a.Frame", "1970-01-01T00:00:02.000Z INFO  [1] ControlLoop: Stopped cleanly"));

        assertEquals(List.of(new TimedEvent(500_000_000, "node-1", new Note(Subject.of(ORDERS), torn))),
                LogFileEvents.read(file, "node-1", 1_000));
    }
}
