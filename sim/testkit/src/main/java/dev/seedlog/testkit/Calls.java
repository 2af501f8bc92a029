package dev.seedlog.testkit;

import dev.seedlog.base.HostPort;
import dev.seedlog.sim.journal.Journal.Kind;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks the calls that a simulated process makes to other application processes, and the ports it listens on. The test
 * kit does not know the application protocol. It treats the first write after a response as a new call, and the next
 * bytes received on that connection as the response.
 */
final class Calls {

    private static final int MAX_SHOWN_BYTES = 100;

    private final Supervisor process;
    private final Set<Integer> ports = new HashSet<>();
    private final Set<Long> awaitingResponse = new HashSet<>();
    private final Set<String> callees = new TreeSet<>();

    Calls(Supervisor process) {
        this.process = process;
    }

    /** Returns the other processes that this process has called, including before a restart. */
    List<String> callees() {
        return callees.stream().filter(name -> !name.equals(process.name())).toList();
    }

    boolean isListening(int port) {
        return process.isRunning() && ports.contains(port);
    }

    void onRestart() {
        ports.clear();
        awaitingResponse.clear();
    }

    void onListen(int port, boolean isListening) {
        if (isListening) {
            ports.add(port);
        } else {
            ports.remove(port);
        }
    }

    void onCall(long connection, HostPort service, byte[] bytes) {
        onWrite(service.host(), bytes);
        if (awaitingResponse.add(connection)) {
            callees.add(service.host());
            process.note(Kind.STEP, "calls " + service + firstLine(bytes), null);
        }
    }

    /** Records received bytes, and returns false if an injected fault drops them. */
    boolean onResponse(long connection, HostPort service, byte[] bytes) {
        if (!awaitingResponse.remove(connection)) {
            return true;
        }
        boolean isLost = process.onMoment(Moment.AFTER_CALL);
        process.note(isLost ? Kind.TURNING_POINT : Kind.STEP,
                (isLost ? "loses" : "gets") + " the response of " + service + firstLine(bytes), null);
        return !isLost;
    }

    void onWrite(String peer, byte[] bytes) {
        process.note(Kind.REQUEST, "sends " + bytes.length + " bytes to " + peer + ", checksum "
                + Integer.toHexString(Arrays.hashCode(bytes)) + firstLine(bytes), null);
    }

    /** A colon and the first line; empty if the protocol is binary. */
    private static String firstLine(byte[] bytes) {
        return new String(bytes, 0, Math.min(bytes.length, MAX_SHOWN_BYTES), StandardCharsets.ISO_8859_1).lines()
                .findFirst().filter(line -> line.matches("\\p{Print}+")).map(line -> ": " + line.strip()).orElse("");
    }
}
