package dev.seedlog.metadata.feature;

/** Thrown when the cluster uses a feature level or entry format that is not supported. The node must stop. */
public final class UnsupportedFeatureException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The message names the features and levels. */
    public UnsupportedFeatureException(String message) {
        super(message);
    }
}
