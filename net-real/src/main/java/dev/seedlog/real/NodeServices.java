package dev.seedlog.real;

import dev.seedlog.real.disk.DiskQueues;
import dev.seedlog.real.disk.OpenFiles;
import dev.seedlog.real.network.NetworkServices;

/**
 * The services shared by all shards (event loops) of a node.
 *
 * @param lanes threads for flushes and prefetches
 * @param openFiles the open files
 * @param network the services for DNS lookups, reading URLs, listeners, TLS certificates and object stores
 */
record NodeServices(DiskQueues lanes, OpenFiles openFiles, NetworkServices network) {

    /** Stops the threads after their tasks, up to the timeout, and closes all files. */
    void stop(long timeoutMs) {
        lanes.stop(timeoutMs);
        // Closing a file waits for any thread that a frozen disk has blocked in that file.
        Thread closer = new Thread(openFiles::closeAll, "close-files");
        closer.setDaemon(true);
        closer.start();
        try {
            closer.join(timeoutMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        network.stop();
    }
}
