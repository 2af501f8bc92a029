package dev.seedlog.cli.records;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.Pending;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.ShareGroupCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.SortedMap;

/**
 * Warns that a share group is about to start at the end of a topic and skip the existing records. This can be
 * surprising, because {@code consume --group} would print those records.
 */
final class ShareStartHint {

    private ShareStartHint() {
    }

    /** A sentence for each such topic; none for a user who may not describe the group and its configuration. */
    static List<String> fetch(ClientSession session, String groupId, List<String> topics) {
        Pending<SortedMap<TopicPartition, ShareGroupCalls.Progress>> progress =
                session.start("fetch the offsets of group '" + groupId + "'", ShareGroupCalls.progress(groupId));
        Pending<List<ConfigCalls.Described>> configs = session.start("describe the configuration of group '" + groupId
                + "'", ConfigCalls.describe(ConfigResource.group(groupId), SimpleCall.ANY));
        if (progress.error() != ErrorCode.NONE || configs.error() != ErrorCode.NONE || configs.get().stream().noneMatch(
                config -> config.name().equals("share.auto.offset.reset") && "latest".equals(config.value()))) {
            return List.of();
        }
        return topics.stream().filter(topic -> !hasBegun(progress.get(), topic))
                .map(topic -> "group '" + groupId + "' starts at the end of '" + topic + "'; for earlier records, stop"
                        + " its members and run 'seedlog group seek " + groupId + " --topic " + topic
                        + " --to start --execute'")
                .toList();
    }

    private static boolean hasBegun(SortedMap<TopicPartition, ShareGroupCalls.Progress> progress, String topic) {
        return progress.entrySet().stream()
                .anyMatch(each -> each.getKey().topic().equals(topic) && each.getValue().startOffset() >= 0);
    }
}
