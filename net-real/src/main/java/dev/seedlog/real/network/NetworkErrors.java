package dev.seedlog.real.network;

import dev.seedlog.base.HostPort;
import dev.seedlog.env.CloseReason;
import dev.seedlog.env.NetworkException;
import dev.seedlog.real.disk.DiskErrors;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/** Converts JDK exceptions to network errors. */
final class NetworkErrors {

    private NetworkErrors() {
    }

    /** The reason why a connection could not be opened. */
    static CloseReason ofConnect(Exception failure) {
        if (failure instanceof ConnectException) {
            return textOf(failure).contains("timed out") ? CloseReason.UNREACHABLE : CloseReason.REFUSED;
        }
        return textOf(failure).contains("reset") ? CloseReason.RESET : CloseReason.UNREACHABLE;
    }

    /** The reason why an open connection has ended. */
    static CloseReason ofTransfer(IOException failure) {
        if (failure instanceof SSLException) {
            return CloseReason.TLS_FAILED;
        }
        String text = textOf(failure);
        if (text.contains("timed out") || text.contains("unreachable")) {
            return CloseReason.UNREACHABLE;
        }
        return DiskErrors.isOfDevice(failure) ? CloseReason.DISK_ERROR : CloseReason.RESET;
    }

    /** The reason why an address cannot be bound. */
    static NetworkException ofListen(HostPort at, Exception failure) {
        String reason = "";
        String text = textOf(failure);
        if (failure instanceof UnknownHostException) {
            reason = "the host name cannot be resolved";
        } else if (failure instanceof BindException && text.contains("in use")) {
            reason = "port in use";
        } else if (text.contains("Permission denied")) {
            reason = "this user may not bind to the port";
        } else if (text.contains("Cannot assign requested address")) {
            reason = "not an address of this host";
        }
        String why = reason.isEmpty() ? text : reason + " (" + text + ")";
        return new NetworkException("cannot listen at " + at + ": " + why, failure);
    }

    private static String textOf(Exception failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }
}
