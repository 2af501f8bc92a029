package dev.seedlog.specs.release;

import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Network;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.store.ObjectStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * Makes a node see the time and the object store locations with which its {@link StoredData} was written. Otherwise,
 * the data would have expired, and the object store would look like another cluster's.
 *
 * @param root the folder into which the data was unpacked
 * @param elapsedMs the time since the data was written
 */
record OriginalEnvironment(Path root, long elapsedMs) {

    NodeProgram wrap(NodeProgram node) {
        return node.wrappedBy((env, control) -> node.createShard(new ShardEnv(setBack(env.clock()), env.timers(),
                env.random(), relocate(env.network()), env.disk(), env.shards(), env.faults(), env.probes()), control));
    }

    private Clock setBack(Clock clock) {
        return new Clock() {
            @Override
            public long nanoTime() {
                return clock.nanoTime();
            }

            @Override
            public long workNanos() {
                return clock.workNanos();
            }

            @Override
            public long epochMillis() {
                return clock.epochMillis() - elapsedMs;
            }
        };
    }

    private Network relocate(Network network) {
        return override(Network.class, network, "objectStore", arguments -> {
            var original = (ObjectStoreConfig) arguments[0];
            String url = original.url().replace(StoredData.ORIGINAL_ROOT.toString(), root.toString());
            ObjectStore store = network.objectStore(original.at(url));
            String originalUrl = store.url().replace(root.toString(), StoredData.ORIGINAL_ROOT.toString());
            return override(ObjectStore.class, store, "url", _ -> originalUrl);
        });
    }

    /** Forwards all methods but one to the delegate. */
    private static <T> T override(Class<T> type, T delegate, String name, Function<Object[], Object> replacement) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, values) -> {
            try {
                return method.getName().equals(name) ? replacement.apply(values) : method.invoke(delegate, values);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }
}
