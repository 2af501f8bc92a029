package dev.seedlog.real.network;

/** A connection that can ask {@link ShardSockets} to call it back in a particular event loop phase. */
interface SelectableConnection extends Selectable {

    /** Runs the callbacks that waited for this network phase. */
    void deliverNotices();

    /** Reads data that did not fit into the last turn. */
    void readStarved();

    /** Connects, or sends as much as possible, at the end of the turn. */
    void flush();
}
