package dev.seedlog.real.store;

import dev.seedlog.base.config.ObjectStoreConfig;

/** The service that the module {@code seedlog-s3} provides. Each node has an instance of its own. */
public interface S3Provider {
    /**
     * The store at an {@code s3://} location. It may block.
     *
     * @throws StoreException if the configuration cannot work
     */
    BlockingStore open(ObjectStoreConfig config);

    /** Releases the clients of all stores. */
    void close();
}
