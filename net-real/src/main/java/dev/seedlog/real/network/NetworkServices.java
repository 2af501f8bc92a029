package dev.seedlog.real.network;

import dev.seedlog.real.disk.FileAccess;
import dev.seedlog.real.plugin.PluginHost;
import dev.seedlog.real.store.ObjectStores;
import dev.seedlog.real.tls.TlsContexts;

/** The network services shared by all shards of a node. */
public final class NetworkServices {

    private final HostNames names;
    private final Documents documents;
    private final SharedListeners listeners = new SharedListeners();
    private final TlsContexts tls;
    private final ObjectStores stores;
    private final PluginHost plugins;

    /** The threads start with the first use. */
    public NetworkServices(String nodeName, FileAccess fileAccess) {
        names = new HostNames(nodeName);
        documents = new Documents(nodeName);
        tls = new TlsContexts(nodeName);
        stores = new ObjectStores(nodeName, fileAccess);
        plugins = new PluginHost(nodeName);
    }

    PluginHost plugins() {
        return plugins;
    }

    HostNames names() {
        return names;
    }

    Documents documents() {
        return documents;
    }

    SharedListeners listeners() {
        return listeners;
    }

    public TlsContexts tls() {
        return tls;
    }

    ObjectStores stores() {
        return stores;
    }

    /** Stops the threads, and closes connections that no shard has taken. */
    public void stop() {
        names.stop();
        documents.stop();
        listeners.closeAll();
        tls.stop();
        stores.stop();
        plugins.stop();
    }
}
