package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Starts a registry, and sends it HTTP requests. It uses a socket, because the JDK's clients restrict the headers. */
final class RegistryClient implements AutoCloseable {

    final List<String> notes = new CopyOnWriteArrayList<>();
    final SchemaRegistry registry = new SchemaRegistry(new InetSocketAddress("127.0.0.1", 0),
            new BrowserGuard(List.of("registry.test")), notes::add);

    /** An HTTP status and a JSON body. */
    record Response(int status, JsonNode body) {

        /** The registry's error code, or 0. */
        int error() {
            return body.path("error_code").asInt();
        }

        int id() {
            return body.required("id").asInt();
        }

        String text(String field) {
            return body.required(field).asText();
        }
    }

    /** The body of a registration. Single quotes in the schema stand for double quotes. */
    static ObjectNode schema(String type, String text) {
        return Json.object().put("schemaType", type).put("schema", text.replace('\'', '"'));
    }

    static ObjectNode referencing(ObjectNode body, String name, String subject) {
        body.withArray("references").addObject().put("name", name).put("subject", subject).put("version", 1);
        return body;
    }

    Response register(String subject, JsonNode body) {
        return call("POST /subjects/" + subject + "/versions", body);
    }

    Response call(String request) {
        return call(request, "");
    }

    Response call(String request, Object body) {
        return call(request, "Host: localhost", body.toString());
    }

    Response call(String request, String headers, String body) {
        try (Socket socket = new Socket("127.0.0.1", registry.port())) {
            socket.getOutputStream().write((request + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\n"
                    + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Response(Integer.parseInt(response.split(" ", 3)[1]),
                    Json.parse(response.substring(response.indexOf("\r\n\r\n"))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        registry.close();
    }
}
