package dev.seedlog.metadata.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.StoreIdentityField;
import dev.seedlog.wire.message.AssignReplicasToDirsRequest;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether an object store belongs to this cluster, and whether the object store or the metadata is outdated.
 *
 * <p>A fixed id is not enough, because a backup of the object store or a clone of the cluster would have the same id.
 * Instead, the cluster repeatedly writes a new fencing token ({@link FencingToken}) to both the metadata and the object
 * store. The two writes cannot be atomic, so the update takes three steps, and a broker may fail after any step:
 *
 * <pre>
 *                 written  reserved  in the store
 *                 7        7         7
 * 1. reserve      7        8         7
 * 2. put          7        8         7 8
 * 3. confirm      8        8         7 8
 * </pre>
 *
 * <p>Invariant: the cluster's own object store contains the {@code written} token, and no token later than the
 * {@code reserved} token. An object store without the {@code written} token is either a different object store or an
 * older copy. An object store with a later token shows that the metadata is an older copy.
 *
 * @param url the object store's location; empty until a fencing token has been written
 */
public record StoreIdentity(String url, FencingToken written, FencingToken reserved) {
    /** The identity of a cluster that has not yet written a fencing token to any object store. */
    public static final StoreIdentity NONE = new StoreIdentity("", FencingToken.NONE, FencingToken.NONE);

    private static final int MAX_TEXT_LENGTH = 8_192;
    /** The number in the token that a recovery reserves. Brokers choose random numbers. */
    private static final long RECOVERED = 0;

    /** The result of comparing an object store's fencing tokens with the cluster metadata. */
    public enum Match {
        /** The object store belongs to the cluster, and both it and the metadata are up to date. */
        CURRENT,
        /** This cluster has not yet written a fencing token, and the object store has no other cluster's token. */
        UNCLAIMED,
        /** The cluster's object store has a different URL. */
        OTHER_URL,
        /** The written token is missing: this is an empty or different object store, or an older copy. */
        STORE_BEHIND,
        /** The object store has a token that the metadata does not know, written by a later state of this cluster. */
        CLUSTER_BEHIND,
        /** The tokens match, but the metadata was recovered from a copy, so the original cluster may still exist. */
        RECOVERED
    }

    /**
     * Compares this identity with the fencing tokens listed in the object store at a URL. The identity must not have
     * changed while the tokens were being listed.
     */
    public Match compare(String storeUrl, Collection<FencingToken> tokens) {
        if (tokens.stream().anyMatch(token -> token.epoch() >= reserved.epoch() && !token.equals(reserved))) {
            return Match.CLUSTER_BEHIND;
        } else if (written.equals(FencingToken.NONE)) {
            return Match.UNCLAIMED;
        } else if (!url.equals(storeUrl)) {
            return Match.OTHER_URL;
        }
        if (!tokens.contains(written)) {
            return Match.STORE_BEHIND;
        }
        return awaitsAdoption() ? Match.RECOVERED : Match.CURRENT;
    }

    /**
     * The identity of a cluster that was recovered from a copy of this metadata. It reserves a token that is never
     * written, and only an adoption reserves the next token.
     */
    public StoreIdentity recovered() {
        return written.equals(FencingToken.NONE) ? this : reserve(new FencingToken(reserved.epoch() + 1, RECOVERED));
    }

    /** Whether this is a {@link #recovered} identity. */
    public boolean awaitsAdoption() {
        return reserved.epoch() > 0 && reserved.token() == RECOVERED;
    }

    /**
     * The {@code seedlog.remote.storage.adopt} value that accepts an object store. The code depends on the current
     * state of both the metadata and the object store, so a leftover setting cannot adopt an object store later.
     *
     * @param tokens the fencing tokens in the object store, sorted
     */
    public String adoptionCode(String storeUrl, List<FencingToken> tokens) {
        CRC32C code = new CRC32C();
        code.update((written + " " + storeUrl + " " + tokens).getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) code.getValue());
    }

    /** The identity after step 1. */
    public StoreIdentity reserve(FencingToken next) {
        return new StoreIdentity(url, written, next);
    }

    /** The identity after step 3, once the reserved fencing token has been written to the object store at this URL. */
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

    public static @Nullable StoreIdentity parse(String text) {
        String[] parts = text.split(" ", 3);
        FencingToken written = FencingToken.parse(parts[0]);
        FencingToken reserved = parts.length < 3 ? null : FencingToken.parse(parts[1]);
        return written == null || reserved == null ? null : new StoreIdentity(parts[2], written, reserved);
    }

    @Override
    public String toString() {
        return written + " " + reserved + " " + url;
    }
}
