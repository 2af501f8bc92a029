package dev.seedlog.simworld.store;

/**
 * Observes writes to the {@link SimObjectStore} as they take effect. The node that sent a write may have crashed by
 * then.
 */
public interface StoreObserver {
    /** An object was created or replaced. The observer must not change the content. */
    void onWritten(String node, String url, byte[] content);

    /** An object that existed was deleted. */
    void onDeleted(String node, String url);
}
