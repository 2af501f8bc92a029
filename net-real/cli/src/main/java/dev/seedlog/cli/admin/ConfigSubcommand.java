package dev.seedlog.cli.admin;

import dev.seedlog.base.HostPort;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.Topics;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.metadata.ConfigSource;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base class for commands that read or change the configuration of a single resource, selected by options. */
abstract class ConfigSubcommand extends ClientCommand {

    @Option(names = {"-t", "--topic"}, paramLabel = "NAME", description = "A topic.")
    private @Nullable String topic;

    @Option(names = {"-g", "--group"}, paramLabel = "ID", description = "A group, which need not exist yet.")
    private @Nullable String groupId;

    @Option(names = "--broker", paramLabel = "ID", description = "One broker, which must be running.")
    private @Nullable Integer brokerId;

    @Option(names = "--cluster", description = "The cluster-wide default for all brokers.")
    private boolean cluster;

    @Override
    protected void validate() {
        if (Stream.of(topic != null, groupId != null, brokerId != null, cluster).filter(isSet -> isSet).count() != 1) {
            throw CommandFailure.usage("specify one of --topic NAME, --group ID, --broker ID or --cluster");
        }
    }

    @Override
    protected final void run(ClientSession session) {
        run(describe(session));
    }

    /** Does the work of the command. */
    abstract void run(ResourceConfigs configs);

    private ResourceConfigs describe(ClientSession session) {
        if (topic != null) {
            Topics.find(session, topic);
            return new ResourceConfigs(session, ConfigResource.topic(topic), "topic '" + topic + "'", SimpleCall.ANY,
                    ConfigSource.TOPIC);
        }
        if (groupId != null) {
            return new ResourceConfigs(session, ConfigResource.group(groupId), "group '" + groupId + "'",
                    SimpleCall.ANY, ConfigSource.GROUP);
        }
        if (brokerId == null) {
            return new ResourceConfigs(session, ConfigResource.ALL_BROKERS, "the cluster", SimpleCall.ANY,
                    ConfigSource.DYNAMIC_DEFAULT_BROKER);
        }
        Map<Integer, HostPort> brokers = Brokers.addresses(session);
        HostPort address = brokers.get(brokerId);
        if (address == null) {
            throw CommandFailure.failed("broker " + brokerId + " is down or does not exist; the running brokers are "
                    + brokers.keySet());
        }
        return new ResourceConfigs(session, ConfigResource.broker(brokerId), "broker " + brokerId,
                new AdminCall.BrokerAt(address), ConfigSource.DYNAMIC_BROKER);
    }
}
