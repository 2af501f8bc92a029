package dev.seedlog.cli.admin;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.ShareGroupCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Warns about share group settings that brokers accept but that will not have the intended effect. */
record ShareSettingWarnings(ClientSession session, String groupId) {

    private static final String OFFSET_RESET = "share.auto.offset.reset";
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String ENABLE = TopicConfigKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE.name();
    private static final String PREFIX = BrokerConfigKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX.name();

    /** A sentence for each such value. Anything that the user may not describe is taken to be right. */
    List<String> of(Map<String, @Nullable String> values) {
        List<String> warnings = new ArrayList<>();
        if (values.containsKey(OFFSET_RESET) && hasBegun()) {
            warnings.add("group '" + groupId + "' has start offsets, so " + OFFSET_RESET
                    + " applies only to new topics; 'seedlog group seek' resets existing offsets");
        }
        String topic = values.get(DEAD_LETTER_TOPIC);
        String defect = topic == null || topic.isEmpty() ? null : defectOf(topic);
        if (defect != null) {
            warnings.add("failed records are not dead-lettered while topic '" + topic + "' " + defect);
        }
        return warnings;
    }

    private boolean hasBegun() {
        var progress = session.start("fetch the offsets of group '" + groupId + "'", ShareGroupCalls.progress(groupId));
        return progress.error() == ErrorCode.NONE
                && progress.get().values().stream().anyMatch(partition -> partition.startOffset() >= 0);
    }

    private @Nullable String defectOf(String topic) {
        Map.Entry<Integer, HostPort> any = Brokers.addresses(session).entrySet().iterator().next();
        Map<String, @Nullable String> ofBroker = values(session.start("describe broker " + any.getKey(),
                ConfigCalls.describe(ConfigResource.broker(any.getKey()), new AdminCall.BrokerAt(any.getValue()))));
        String prefix = ofBroker.get(PREFIX);
        if (prefix != null && !topic.startsWith(prefix)) {
            return "does not start with '" + prefix + "' (" + PREFIX + ")";
        }
        var ofTopic = session.start("describe topic '" + topic + "'",
                ConfigCalls.describe(ConfigResource.topic(topic), SimpleCall.ANY));
        if (ofTopic.error() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
            return "true".equals(ofBroker.get(BrokerConfigKeys.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE.name()))
                    ? null : "does not exist; create it with -c " + ENABLE + "=true";
        }
        return "false".equals(values(ofTopic).get(ENABLE)) ? "does not set " + ENABLE + "=true" : null;
    }

    private static Map<String, @Nullable String> values(Pending<List<ConfigCalls.Described>> configs) {
        Map<String, @Nullable String> values = new TreeMap<>();
        if (configs.error() == ErrorCode.NONE) {
            configs.get().forEach(config -> values.put(config.name(), config.value()));
        }
        return values;
    }
}
