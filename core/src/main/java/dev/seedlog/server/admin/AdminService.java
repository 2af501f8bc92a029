package dev.seedlog.server.admin;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.env.Timers;
import dev.seedlog.server.pipeline.ApiTable;
import dev.seedlog.server.service.BrokerService;
import dev.seedlog.server.service.CoordinatorTopic;
import dev.seedlog.server.service.NewTopicSettings;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Serves the APIs that read metadata or forward changes to the controller, on the first shard of a broker. */
public final class AdminService implements BrokerService {

    private final AdminTools tools;
    private final List<CoordinatorTopic> coordinatorTopics;
    private final TopicAutoCreation autoCreation;

    /**
     * Creates the service.
     *
     * @param coordinatorTopics the internal topics of the other services
     */
    public AdminService(AdminTools tools, Timers timers, List<CoordinatorTopic> coordinatorTopics) {
        this.tools = tools;
        this.coordinatorTopics = coordinatorTopics;
        NewTopicSettings defaults = NewTopicSettings.of(tools.node().config(), BrokerConfigKeys.NUM_PARTITIONS,
                BrokerConfigKeys.DEFAULT_REPLICATION_FACTOR, Collections.emptyMap());
        Map<String, NewTopicSettings> internal = new LinkedHashMap<>();
        coordinatorTopics.forEach(topic -> internal.put(topic.name(), topic.settings()));
        autoCreation = new TopicAutoCreation(tools.controller(), tools.quorum()::image, timers, defaults, internal);
        tools.quorum().whenMetadataChanges(autoCreation::metadataChanged);
    }

    @Override
    public void register(ApiTable apis) {
        MetadataApis.register(apis, tools.quorum()::image, tools.node().config(), tools.cluster(), autoCreation,
                coordinatorTopics);
        AdminApis.register(apis, tools);
    }
}
