package dev.seedlog.cli.tier;

import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.AdminCall;
import dev.seedlog.client.admin.ClusterCalls;
import dev.seedlog.client.admin.ConfigCalls;
import dev.seedlog.client.admin.SimpleCall;
import dev.seedlog.metadata.ConfigResource;
import dev.seedlog.wire.extension.StoreStatus;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Allows a cluster to write to an object store that no longer matches the cluster metadata, for example because the
 * object store was relocated or restored.
 */
@Command(name = "adopt", description = {"Lets the cluster write to a relocated or restored object store.",
    "Brokers treat an object store as read-only if its URL has changed, or if its contents are older or newer than the"
            + " cluster metadata. The command shows each broker's view, and acts only with --execute. The command"
            + " itself deletes nothing."})
@Examples({"seedlog tier adopt", "seedlog tier adopt --execute"})
final class TierAdopt extends ClientCommand {
    private static final String KEY = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ADOPT.name();
    private static final long POLL_MS = 200;

    @Option(names = "--execute", description = "Adopts the object store.")
    private boolean execute;

    @Override
    protected void run(ClientSession cluster) {
        StoreViews views = ask(cluster);
        print(views.addTo(new ObjectDescription()));
        List<String> codes = views.byBroker().values().stream().map(StoreStatus::adoptionCode).distinct().toList();
        if (codes.isEmpty()) {
            throw CommandFailure.failed("no broker reports an object store");
        } else if (views.areAllWritable()) {
            warn("the object store already belongs to this cluster");
        } else if (codes.size() > 1) {
            throw CommandFailure.failed("the brokers do not see the same object store; give all of them the same"
                    + " seedlog.remote.storage.url and mount, and repeat the command after a minute");
        } else if (codes.get(0).isEmpty()) {
            throw CommandFailure.failed("adopting the object store would not solve this problem");
        } else if (execute) {
            adopt(cluster, codes.get(0));
        } else {
            warn("nothing was changed; after --execute this cluster writes and deletes there, and any other cluster"
                    + " that uses the object store can no longer do so");
        }
    }

    private void adopt(ClientSession cluster, String code) {
        setCode(cluster, code);
        boolean isAdopted = false;
        for (long leftMs = cluster.timeout().toMillis(); !isAdopted && leftMs > 0; leftMs -= POLL_MS) {
            cluster.sleep(POLL_MS);
            isAdopted = ask(cluster).areAllWritable();
        }
        setCode(cluster, null);
        if (!isAdopted) {
            throw CommandFailure.failed("the brokers still cannot use the object store; see seedlog status, and check"
                    + " whether another cluster writes there");
        }
        warn("adopted the object store; seedlog status shows any partitions with missing objects");
    }

    private static void setCode(ClientSession cluster, @Nullable String code) {
        cluster.change("change " + KEY,
                ConfigCalls.alter(ConfigResource.ALL_BROKERS, Collections.singletonMap(KEY, code), SimpleCall.ANY));
    }

    private static StoreViews ask(ClientSession cluster) {
        StoreViews views = new StoreViews();
        cluster.call("list the brokers", ClusterCalls.brokers(SimpleCall.ANY)).stream()
                .filter(broker -> !broker.isFenced())
                .forEach(broker -> views.add(broker.id(), cluster.call("describe the object store of broker "
                        + broker.id(),
                        ClusterCalls.details(new AdminCall.BrokerAt(broker.address()))).store()));
        return views;
    }
}
