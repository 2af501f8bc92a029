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
@Command(name = "adopt", description = {"Lets the cluster write to a store that was moved or restored.",
    "Brokers only read a store that has another URL, or is older or newer than their metadata. The command shows what"
            + " they see, and changes something only with --execute. It deletes nothing by itself."})
@Examples({"seedlog tier adopt", "seedlog tier adopt --execute"})
final class TierAdopt extends ClientCommand {
    private static final String KEY = BrokerConfigKeys.SEEDLOG_REMOTE_STORAGE_ADOPT.name();
    private static final long POLL_MS = 200;

    @Option(names = "--execute", description = "Adopts the store.")
    private boolean execute;

    @Override
    protected void run(ClientSession cluster) {
        StoreViews views = ask(cluster);
        print(views.addTo(new ObjectDescription()));
        List<String> codes = views.byBroker().values().stream().map(StoreStatus::adoptionCode).distinct().toList();
        if (codes.isEmpty()) {
            throw CommandFailure.failed("no broker reports an object store");
        } else if (views.areAllWritable()) {
            warn("the store is already that of the cluster");
        } else if (codes.size() > 1) {
            throw CommandFailure.failed("the brokers do not see the same store; give all of them the same"
                    + " seedlog.remote.storage.url and mount, and repeat the command after a minute");
        } else if (codes.get(0).isEmpty()) {
            throw CommandFailure.failed("an adoption does not solve this problem");
        } else if (execute) {
            adopt(cluster, codes.get(0));
        } else {
            warn("nothing was changed; after --execute this cluster writes and deletes there, and any other cluster"
                    + " that uses the store can no longer do so");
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
            throw CommandFailure.failed("the brokers still cannot use the store; see seedlog status, and whether"
                    + " another cluster writes there");
        }
        warn("the store is adopted; seedlog status shows partitions whose objects it lacks");
    }

    private static void setCode(ClientSession cluster, @Nullable String code) {
        cluster.change("change " + KEY,
                ConfigCalls.alter(ConfigResource.ALL_BROKERS, Collections.singletonMap(KEY, code), SimpleCall.ANY));
    }

    private static StoreViews ask(ClientSession cluster) {
        StoreViews views = new StoreViews();
        cluster.call("list the brokers", ClusterCalls.brokers(SimpleCall.ANY)).stream()
                .filter(broker -> !broker.isFenced())
                .forEach(broker -> views.add(broker.id(), cluster.call("describe the store of broker " + broker.id(),
                        ClusterCalls.details(new AdminCall.BrokerAt(broker.address()))).store()));
        return views;
    }
}
