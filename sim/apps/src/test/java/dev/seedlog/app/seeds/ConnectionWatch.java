package dev.seedlog.app.seeds;

/** Records what only the connections of a client show. */
interface ConnectionWatch {

    /** The next bytes of one direction of a connection. */
    void onBytes(long connection, boolean isRequest, byte[] bytes);
}
