package dev.seedlog.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.machine.FakeClock;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ControllerMetricsTest {

    private static final String CONTROLLER = "kafka.controller:type=KafkaController,name=";

    private final ControllerMetrics metrics = new ControllerMetrics(new FakeClock());
    private final List<Object> replies = new ArrayList<>();
    private final Reply<String> client = new Reply<>() {
        @Override
        public void respond(String response) {
            replies.add(response);
        }

        @Override
        public void reject(Rejection rejection) {
            replies.add(rejection.error());
        }
    };

    private double metric(String name) {
        MetricReport report = new MetricReport();
        metrics.report(report);
        return MetricNumbers.of(report).get(CONTROLLER + name);
    }

    @Test
    void onlyTimeoutsCountAsTimedOut() {
        metrics.counted(client, false).respond("done");
        metrics.counted(client, true).reject(Rejection.of(ErrorCode.NOT_CONTROLLER));
        assertEquals(0, metric("EventQueueOperationsTimedOutCount"));
        metrics.counted(client, false).reject(Rejection.of(ErrorCode.REQUEST_TIMED_OUT));
        assertEquals(1, metric("EventQueueOperationsTimedOutCount"));
        assertEquals(0, metric("TimedOutBrokerHeartbeatCount"));
        metrics.counted(client, true).reject(Rejection.of(ErrorCode.REQUEST_TIMED_OUT));
        assertEquals(2, metric("EventQueueOperationsTimedOutCount"));
        assertEquals(1, metric("TimedOutBrokerHeartbeatCount"));
        assertEquals(List.of("done", ErrorCode.NOT_CONTROLLER, ErrorCode.REQUEST_TIMED_OUT,
                ErrorCode.REQUEST_TIMED_OUT), replies);
    }
}
