package dev.seedlog.env;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.node.ObjectStoreConfig;
import dev.seedlog.base.config.security.DocumentAddress;
import dev.seedlog.base.config.security.TlsConfig;
import dev.seedlog.env.plugin.Plugins;
import dev.seedlog.env.store.ObjectStore;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A shard's access to TCP. Callers must expect bytes to arrive in chunks of any size, as well as connection resets,
 * half-open connections and backpressure. Messages are sent at the end of the event loop iteration.
 */
public interface Network {

    /**
     * Listens for connections, which belong to this shard.
     *
     * @param at the address; port 0 selects a free port, see {@link Listener#boundTo()}
     * @throws NetworkException if the address cannot be bound
     */
    Listener listen(HostPort at, Acceptor acceptor);

    /**
     * Accepts a share of the connections to an address where another shard of this node listens. Connections are
     * distributed round-robin. All shares end when that shard closes its listener.
     *
     * @param at the bound address of the other listener
     * @throws NetworkException if no shard of this node listens there
     */
    default ListenerShare share(HostPort at, Acceptor acceptor) {
        throw new NetworkException("no shard of this node listens at " + at, null);
    }

    /** The name by which other hosts reach this host. This may block on DNS, so call it only during startup. */
    default String hostName() {
        return "localhost";
    }

    /**
     * Finds the addresses of a host, as in {@link Connection#remote()}.
     *
     * @param found receives the addresses, immediately if DNS is not needed and otherwise in a later event loop
     *     iteration; the list is empty if the name cannot be resolved
     */
    default void findAddresses(String host, Consumer<List<String>> found) {
        found.accept(List.of(host));
    }

    /**
     * Returns an object store client. This call is cheap and sends nothing; if the object store is unusable, each
     * request reports the error. Locations with the same connection settings share their connections.
     */
    default ObjectStore objectStore(ObjectStoreConfig config) {
        throw new UnsupportedOperationException("this network does not support object stores");
    }

    /** The node's plugins, which typically contact a KDC, a directory server or an identity provider. */
    default Plugins plugins() {
        throw new UnsupportedOperationException("this network does not support plugins");
    }

    /** Reads a small document on another thread. */
    default void read(DocumentAddress address, DocumentHandler handler) {
        throw new UnsupportedOperationException("this network does not support documents");
    }

    /**
     * Sends a form to an http or https address, and reads the response as a small document, on another thread.
     *
     * @param authorization the value of the header Authorization
     * @param form the form in URL encoding
     */
    default void post(DocumentAddress address, String authorization, String form, DocumentHandler handler) {
        throw new UnsupportedOperationException("this network does not support documents");
    }

    /**
     * Opens a connection. {@link ConnectionHandler#onConnected()} or {@link ConnectionHandler#onClosed(CloseReason)} is
     * called in a later event loop iteration. Messages sent before that are queued.
     */
    Connection connect(HostPort to, ConnectionHandler handler);

    /**
     * Opens a connection to one of a host's addresses, without a DNS lookup.
     *
     * @param to the port, and the host name that a TLS certificate must match
     * @param address a result of {@link #findAddresses}
     * @param tls a name that {@link #useTls} knows, or null for a plaintext connection
     */
    default Connection connectResolved(HostPort to, String address, @Nullable String tls, ConnectionHandler handler) {
        return tls == null ? connect(to, handler) : connect(to, tls, handler);
    }

    /**
     * Loads the keys and certificates that connections with TLS use, for all shards of this node. A later call for the
     * same name replaces them for new connections. They are loaded again by themselves when a file changes; if that
     * fails, the old ones stay in use and an error is logged. This may block on files, so it is only for
     * configurations.
     *
     * @param name the name of a listener
     * @throws NetworkException if they cannot be loaded; then nothing has changed
     */
    default void useTls(String name, TlsConfig config) {
        throw new UnsupportedOperationException("no TLS");
    }

    /**
     * Checks that {@link #useTls} would accept a configuration. Nothing changes.
     *
     * @throws NetworkException if it would not
     */
    default void checkTls(String name, TlsConfig config) {
        throw new UnsupportedOperationException("no TLS");
    }

    /** The names in {@link #useTls} whose own certificate has expired, sorted. */
    default List<String> listenersWithExpiredCertificates() {
        return List.of();
    }

    /**
     * Listens for connections with TLS. Their handlers get and send plain bytes. A failed handshake closes the
     * connection with {@link CloseReason#TLS_FAILED}.
     *
     * @param tls a name that {@link #useTls} knows
     */
    default Listener listen(HostPort at, String tls, Acceptor acceptor) {
        throw new UnsupportedOperationException("no TLS");
    }

    /**
     * Opens a connection with TLS. {@link ConnectionHandler#onConnected()} is called after the handshake.
     *
     * @param tls a name that {@link #useTls} knows
     */
    default Connection connect(HostPort to, String tls, ConnectionHandler handler) {
        throw new UnsupportedOperationException("no TLS");
    }
}
