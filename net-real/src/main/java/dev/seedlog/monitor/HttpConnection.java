package dev.seedlog.monitor;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Handles a single HTTP request without a body (RFC 9112) on a blocking socket, which is closed after the response. */
final class HttpConnection {
    private static final int MAX_HEAD_BYTES = 16 * 1024;
    private static final int REQUEST_LINE_PARTS = 3;

    private final OutputStream out;
    private final String method;
    private final String path;

    /** The status of a response. */
    enum Status {
        OK("200 OK"),
        NOT_FOUND("404 Not Found"),
        METHOD_NOT_ALLOWED("405 Method Not Allowed"),
        UNAVAILABLE("503 Service Unavailable");

        private final String text;

        Status(String text) {
            this.text = text;
        }
    }

    /**
     * Reads the request.
     *
     * @throws IOException if the socket is closed before its end, or if it is no HTTP
     */
    HttpConnection(Socket socket) throws IOException {
        String[] parts = readHead(new BufferedInputStream(socket.getInputStream())).lines().findFirst().orElse("")
                .split(" ", -1);
        if (parts.length != REQUEST_LINE_PARTS || !parts[2].startsWith("HTTP/1.")) {
            throw new ProtocolException("not an HTTP/1 request");
        }
        out = new BufferedOutputStream(socket.getOutputStream());
        method = parts[0];
        path = parts[1].split("[?]", -1)[0];
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        int lineEnds = 0;
        for (int count = 0; lineEnds < 2; count++) {
            int next = in.read();
            if (next < 0 || count == MAX_HEAD_BYTES) {
                throw new EOFException("the request is incomplete");
            }
            if (next != '\r') {
                lineEnds = next == '\n' ? lineEnds + 1 : 0;
                head.append((char) next);
            }
        }
        return head.toString();
    }

    String method() {
        return method;
    }

    /** The target without its query. */
    String path() {
        return path;
    }

    /** Sends a line of text. */
    void respond(Status status, String line) throws IOException {
        ResponseBody body = new ResponseBody();
        body.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        respond(status, "text/plain; charset=utf-8", body);
    }

    /** Sends a response. */
    void respond(Status status, String contentType, ResponseBody body) throws IOException {
        out.write(("HTTP/1.1 " + status.text + "\r\nContent-Type: " + contentType + "\r\nContent-Length: "
                + body.sizeBytes() + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        body.writeTo(out);
        out.flush();
    }

}
