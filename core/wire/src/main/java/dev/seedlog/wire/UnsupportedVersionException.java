package dev.seedlog.wire;

/** Thrown when the requested message version does not exist or is not stable. */
public final class UnsupportedVersionException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final short lowest;

    /** The range of the stable versions is part of the error message. */
    public UnsupportedVersionException(String message, short version, short lowest, short highest) {
        super(message + " has versions " + lowest + " to " + highest + ", not " + version);
        this.lowest = lowest;
    }

    /** The lowest version that the message has. */
    public short lowestVersion() {
        return lowest;
    }

    /**
     * Checks that a version is valid for a message.
     *
     * @throws UnsupportedVersionException if it is not
     */
    public static void check(String message, short version, short lowest, short highest) {
        if (version < lowest || version > highest) {
            throw new UnsupportedVersionException(message, version, lowest, highest);
        }
    }
}
