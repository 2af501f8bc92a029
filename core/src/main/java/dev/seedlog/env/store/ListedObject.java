package dev.seedlog.env.store;

/** An object in a listing. Its key is relative to the store's location. */
public record ListedObject(String key, long sizeBytes) {
}
