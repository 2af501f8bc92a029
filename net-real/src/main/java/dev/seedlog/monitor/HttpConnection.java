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

/** One request without a body and its response, on a blocking socket that is closed afterwards (RFC 9112). */
final class HttpConnection {
    private static final int MAX_HEAD_BYTES = 16 * 1024;
    private static final int REQUEST_LINE_PARTS = 3;

    private final OutputStream out;
    private final String method;
    private final String path;
    private final boolean knowsChunks;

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

    /** Writes the body of a response. */
    @FunctionalInterface
    interface Body {
        void writeTo(OutputStream out) throws IOException;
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
            throw new ProtocolException("no request of HTTP/1");
        }
        out = new BufferedOutputStream(socket.getOutputStream());
        method = parts[0];
        path = parts[1].split("[?]", -1)[0];
        knowsChunks = !parts[2].equals("HTTP/1.0");
    }

    private static String readHead(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        int lineEnds = 0;
        for (int count = 0; lineEnds < 2; count++) {
            int next = in.read();
            if (next < 0 || count == MAX_HEAD_BYTES) {
                throw new EOFException("the request has no end");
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
        byte[] body = (line + "\n").getBytes(StandardCharsets.UTF_8);
        writeHead(status, "text/plain; charset=utf-8", "Content-Length: " + body.length + "\r\n");
        out.write(body);
        out.flush();
    }

    /** Sends a body of unknown length. Its chunks show the client whether it is complete. */
    void stream(String contentType, Body body) throws IOException {
        writeHead(Status.OK, contentType, knowsChunks ? "Transfer-Encoding: chunked\r\n" : "");
        OutputStream buffered = new BufferedOutputStream(knowsChunks ? new Chunks() : out);
        body.writeTo(buffered);
        buffered.flush();
        writeText(knowsChunks ? "0\r\n\r\n" : "");
        out.flush();
    }

    private void writeHead(Status status, String contentType, String framing) throws IOException {
        writeText("HTTP/1.1 " + status.text + "\r\nContent-Type: " + contentType + "\r\n" + framing
                + "Connection: close\r\n\r\n");
    }

    private void writeText(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Sends each write as a chunk. */
    private final class Chunks extends OutputStream {
        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0) {
                writeText(Integer.toHexString(length) + "\r\n");
                out.write(bytes, offset, length);
                writeText("\r\n");
            }
        }
    }
}
