package dev.seedlog.simworld;

/** Observes the writes of nodes to the {@link SimObjectStore} when they take effect. The node may have died before. */
public interface StoreObserver {
    /** An object was created or replaced. The observer must not change the content. */
    void onWritten(String node, String url, byte[] content);

    /** An object that existed was deleted. */
    void onDeleted(String node, String url);
}
