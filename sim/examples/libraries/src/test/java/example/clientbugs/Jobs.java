package example.clientbugs;

import dev.seedlog.testkit.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Sets up the "workers" share group, which consumes the "jobs" topic with explicit acknowledgements. */
final class Jobs {

    private Jobs() {
    }

    static void startAtEarliestOffset(Simulation sim) throws Exception {
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (var admin = Admin.create(Map.of("bootstrap.servers", sim.bootstrapServers()))) {
            admin.incrementalAlterConfigs(
                    Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(earliest))).all().get();
        }
    }

    static ShareConsumer<String, String> subscribe(Simulation sim, Map<String, Object> settings) {
        var config = new HashMap<>(settings);
        config.putAll(Map.of("bootstrap.servers", sim.bootstrapServers(), "group.id", "workers",
                "share.acknowledgement.mode", "explicit"));
        var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("jobs"));
        return consumer;
    }
}
