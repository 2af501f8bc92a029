package dev.seedlog.simjvm;

/** Propagates checked exceptions through code that cannot declare them. */
final class Exceptions {

    private Exceptions() {
    }

    /** Throws an exception as it is, even a checked one. */
    @SuppressWarnings("unchecked")
    static <T extends Throwable> RuntimeException rethrow(Throwable thrown) throws T {
        throw (T) thrown;
    }
}
