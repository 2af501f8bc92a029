package dev.seedlog.metadata;

/** Thrown when the cluster has finalized feature levels that this node does not support. The node must stop. */
public final class UnsupportedFeatureException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The message names the features and levels. */
    public UnsupportedFeatureException(String message) {
        super(message);
    }
}
