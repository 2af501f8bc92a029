package dev.seedlog.histories.lists;

/** The names of list-append anomalies, following Elle. {@link CycleKind} describes the cycle anomalies. */
public final class ListAnomaly {

    /** A transaction read a list that does not fit its own earlier reads and appends. */
    public static final String INTERNAL = "internal";
    /** A transaction read a value that it appended later. */
    public static final String FUTURE_READ = "future-read";
    /** A read returned a value of an aborted transaction. */
    public static final String G1A = "G1a";
    /** A read returned an intermediate state of another transaction. */
    public static final String G1B = "G1b";
    /** A value is in a list twice. */
    public static final String DUPLICATE_ELEMENTS = "duplicate-elements";
    /** Two reads of a list, neither of which is a prefix of the other. */
    public static final String INCOMPATIBLE_ORDER = "incompatible-order";
    /** A read returned a value that was never appended. Elle rejects such a history. */
    public static final String UNWRITTEN = "unwritten";

    /** A cycle of appends. */
    public static final String G0 = "G0";
    /** A cycle of appends and reads of them. */
    public static final String G1C = "G1c";
    /** A cycle in which one transaction did not read the append of another one. */
    public static final String G_SINGLE = "G-single-item";
    /** A cycle in which several transactions, no two of them adjacent, did not read an append. */
    public static final String G_NONADJACENT = "G-nonadjacent-item";
    /** A cycle in which adjacent transactions did not read an append. */
    public static final String G2 = "G2-item";

    private ListAnomaly() {
    }
}
