package dev.seedlog.real.store;

import dev.seedlog.base.config.node.ObjectStoreConfig;

/** The service interface that the {@code seedlog-s3} module implements. Each node has its own instance. */
public interface S3Provider {
    /**
     * Opens the object store at an {@code s3://} location. May block.
     *
     * @throws StoreException if the configuration cannot work
     */
    BlockingStore open(ObjectStoreConfig config);

    /** Releases the clients of all stores. */
    void close();
}
