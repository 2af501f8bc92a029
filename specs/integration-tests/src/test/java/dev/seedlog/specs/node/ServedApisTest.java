package dev.seedlog.specs.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.ApiVersionsResponse;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A node serves every stable version of every API, except those that this test lists. */
class ServedApisTest {

    /** The APIs that only brokers serve, although their definitions name controllers, too. */
    private static final Set<Api> MISSING_ON_CONTROLLERS =
            EnumSet.of(Api.DESCRIBE_DELEGATION_TOKEN, Api.DESCRIBE_USER_SCRAM_CREDENTIALS);
    private static final int UNKNOWN_VERSION = 99;

    @Test
    void eachListenerServesAllStableVersions() throws Exception {
        try (RealCluster cluster = ClusterDriver.real().start()) {
            assertEquals(stable(Api::onBroker, Set.of()), told(cluster.node(1).address().port()));
            assertEquals(stable(Api::onController, MISSING_ON_CONTROLLERS),
                    told(cluster.node(1).controllerAddress().port()));
            cluster.node(1).stop();
        }
    }

    @Test
    void anUnknownVersionOfApiVersionsGetsTheSupportedVersions() throws Exception {
        try (RealCluster cluster = ClusterDriver.real().start()) {
            ApiVersionsResponse response = ask(cluster.node(1).address().port(), UNKNOWN_VERSION);
            assertEquals(35, response.errorCode());
            assertEquals(Api.API_VERSIONS.id(), response.apiKeys().get(0).apiKey());
            cluster.node(1).stop();
        }
    }

    private static Map<Api, String> told(int port) throws IOException {
        Map<Api, String> told = new TreeMap<>();
        for (ApiVersionsResponse.ApiVersion each : ask(port, 0).apiKeys()) {
            told.put(Api.forId(each.apiKey()), each.minVersion() + "-" + each.maxVersion());
        }
        return told;
    }

    private static ApiVersionsResponse ask(int port, int version) throws IOException {
        try (Socket socket = new Socket("localhost", port)) {
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            int headerBytes = 2 * Short.BYTES + Integer.BYTES + Short.BYTES;
            out.writeInt(headerBytes);
            out.writeShort(Api.API_VERSIONS.id());
            out.writeShort(version);
            out.writeInt(1);
            out.writeShort(-1);
            out.flush();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            WireReader reader = new WireReader()
                    .wrap(new UnsafeBuffer(frame), Integer.BYTES, frame.length - Integer.BYTES);
            return ApiVersionsResponse.read(reader, (short) 0);
        }
    }

    private static Map<Api, String> stable(Predicate<Api> onListener, Set<Api> missing) {
        Map<Api, String> stable = new TreeMap<>();
        for (Api api : Api.values()) {
            if (onListener.test(api) && !missing.contains(api)) {
                stable.put(api, api.lowestVersion() + "-" + api.highestVersion());
            }
        }
        // librdkafka requires version 0 of Produce in the response.
        stable.computeIfPresent(Api.PRODUCE, (api, versions) -> "0-" + api.highestVersion());
        return stable;
    }
}
