package dev.seedlog.metadata;

import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.StoreIdentityField;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The identity and the age of a cluster's object store.
 *
 * <p>A fixed id would not do: a backup of the store has it too, and so has a clone of the cluster. So the cluster keeps
 * leaving new {@link StoreStamp}s in both the metadata and the store. The two cannot be written at once, hence three
 * steps, after each of which a broker may fail:
 *
 * <pre>
 *                 written  reserved  in the store
 *                 7        7         7
 * 1. reserve      7        8         7
 * 2. put          7        8         7 8
 * 3. confirm      8        8         7 8
 * </pre>
 *
 * <p>Invariant: the cluster's own store has the written stamp, and none after the reserved one. A store that lacks the
 * former is another one, or an earlier copy. A store with a later stamp shows that the metadata is an earlier copy.
 *
 * @param url the store's location; empty until a stamp is written
 */
public record StoreIdentity(String url, StoreStamp written, StoreStamp reserved) {
    /** The identity in a cluster that has not stamped a store yet. */
    public static final StoreIdentity NONE = new StoreIdentity("", StoreStamp.NONE, StoreStamp.NONE);

    private static final int MAX_TEXT_LENGTH = 8_192;

    /** The relation of a store to the cluster. */
    public enum Match {
        /** It is the cluster's store, and both are up to date. */
        CURRENT,
        /** The cluster has stamped no store, and no other cluster has stamped this one. */
        UNSTAMPED,
        /** The cluster's store has another URL. */
        OTHER_URL,
        /** It lacks the written stamp: it is empty, another store, or an earlier copy. */
        STORE_BEHIND,
        /** It has a stamp that the metadata does not know: a later state of this cluster has written there. */
        CLUSTER_BEHIND
    }

    /** Compares the store at a URL, by a listing of its stamps during which this identity has not changed. */
    public Match compare(String storeUrl, Collection<StoreStamp> stamps) {
        if (stamps.stream().anyMatch(stamp -> stamp.epoch() >= reserved.epoch() && !stamp.equals(reserved))) {
            return Match.CLUSTER_BEHIND;
        } else if (written.equals(StoreStamp.NONE)) {
            return Match.UNSTAMPED;
        } else if (!url.equals(storeUrl)) {
            return Match.OTHER_URL;
        }
        return stamps.contains(written) ? Match.CURRENT : Match.STORE_BEHIND;
    }

    /** The identity after step 1. */
    public StoreIdentity reserve(StoreStamp next) {
        return new StoreIdentity(url, written, next);
    }

    /** The identity after step 3, if the reserved stamp was put into the store at this URL. */
    public StoreIdentity confirm(String storeUrl) {
        return new StoreIdentity(storeUrl, reserved, reserved);
    }

    /** Whether one step leads to the other identity. A late or repeated proposal is no such step. */
    public boolean canBecome(StoreIdentity next) {
        return next.reserved.epoch() > reserved.epoch() ? next.equals(reserve(next.reserved))
                : !written.equals(reserved) && next.equals(confirm(next.url));
    }

    /** The identity that a broker proposes; null if the request has none, or it is malformed. */
    public static @Nullable StoreIdentity in(AssignReplicasToDirsRequest request) {
        StoreIdentityField field = StoreIdentityField.in(request);
        return field == null || field.identity().length() > MAX_TEXT_LENGTH ? null : parse(field.identity());
    }

    /** The tagged fields of a request that proposes this identity. */
    public List<UnknownTaggedField> toFields() {
        return Extension.fields(new StoreIdentityField(toString()));
    }

    static @Nullable StoreIdentity parse(String text) {
        String[] parts = text.split(" ", 3);
        StoreStamp written = StoreStamp.parse(parts[0]);
        StoreStamp reserved = parts.length < 3 ? null : StoreStamp.parse(parts[1]);
        return written == null || reserved == null ? null : new StoreIdentity(parts[2], written, reserved);
    }

    @Override
    public String toString() {
        return written + " " + reserved + " " + url;
    }
}
