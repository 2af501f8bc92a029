package dev.seedlog.specs.responses;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seedlog.specs.wire.JsonRequests;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Sends requests and receives responses as JSON, with Kafka's own codecs. */
final class JsonConnection implements AutoCloseable {

    private static final int TIMEOUT_MS = 30_000;

    private final Socket socket;
    private int requests;

    /** Connects from an address of this host. */
    JsonConnection(String from, int port) throws IOException {
        socket = new Socket(InetAddress.getByName("localhost"), port, InetAddress.getByName(from), 0);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
    }

    /** The response to a request with these fields. All other fields have their defaults. */
    JsonNode ask(ApiKeys api, short version, JsonNode fields) throws Exception {
        RequestHeader header = new RequestHeader(api, version, "test", ++requests);
        JsonNode complete = JsonRequests.inVersion(api.name + "Request", fields, version);
        ApiMessage request = (ApiMessage) converter(api, "Request", "read", JsonNode.class, short.class)
                .invoke(null, complete, version);
        ByteBuffer frame = RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(frame.remaining());
        out.write(frame.array(), frame.arrayOffset(), frame.remaining());
        out.flush();
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] received = new byte[in.readInt()];
        in.readFully(received);
        ApiMessage response = AbstractResponse.parseResponse(ByteBuffer.wrap(received), header).data();
        return (JsonNode) converter(api, "Response", "write", response.getClass(), short.class)
                .invoke(null, response, version);
    }

    private static Method converter(ApiKeys api, String kind, String method, Class<?>... parameters)
            throws ReflectiveOperationException {
        return Class.forName("org.apache.kafka.common.message." + api.name + kind + "DataJsonConverter")
                .getMethod(method, parameters);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
