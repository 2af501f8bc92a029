package dev.seedlog.real.network;

/** An entry in a connection's send queue. */
abstract class SendPart {

    /** The number of bytes left to send. */
    abstract int remaining();
}
