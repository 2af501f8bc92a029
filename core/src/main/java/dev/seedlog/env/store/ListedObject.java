package dev.seedlog.env.store;

/** An object in a listing. Its key is relative to the object store's base URL. */
public record ListedObject(String key, long sizeBytes) {
}
