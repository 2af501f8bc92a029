package dev.seedlog.histories.lists;

import java.util.List;

/**
 * The kinds of dependency cycles, named as in Elle and ordered from most to least severe. Each kind specifies the type
 * of the cycle's first edge and the types allowed for the remaining edges. The {@code *_REALTIME} kinds also allow
 * real-time edges, and are searched for only if no other kind is found.
 */
enum CycleKind {
    /** Only write-write edges. */
    G0(ListAnomaly.G0, DependencyGraph.WW, DependencyGraph.WW, false),
    /** Write-write and write-read edges. */
    G1C(ListAnomaly.G1C, DependencyGraph.WR, DependencyGraph.WW | DependencyGraph.WR, false),
    /** One read-write edge: a transaction did not read the append of another one. */
    G_SINGLE(ListAnomaly.G_SINGLE, DependencyGraph.RW, DependencyGraph.WW | DependencyGraph.WR, false),
    /** Several read-write edges, no two of them adjacent. */
    G_NONADJACENT(ListAnomaly.G_NONADJACENT, DependencyGraph.RW, DependencyGraph.DATA, true),
    /** Adjacent read-write edges. */
    G2(ListAnomaly.G2, DependencyGraph.RW, DependencyGraph.DATA, false),
    /** {@link #G0} with real-time edges. */
    G0_REALTIME(G0),
    /** {@link #G1C} with real-time edges. */
    G1C_REALTIME(G1C),
    /** {@link #G_SINGLE} with real-time edges. */
    G_SINGLE_REALTIME(G_SINGLE),
    /** {@link #G_NONADJACENT} with real-time edges. */
    G_NONADJACENT_REALTIME(G_NONADJACENT),
    /** {@link #G2} with real-time edges. */
    G2_REALTIME(G2);

    /** All kinds, the worst first. */
    static final List<CycleKind> ALL = List.of(values());

    private final String anomaly;
    private final int first;
    private final int others;
    private final boolean apart;

    CycleKind(String anomaly, int first, int others, boolean apart) {
        this.anomaly = anomaly;
        this.first = first;
        this.others = others;
        this.apart = apart;
    }

    CycleKind(CycleKind without) {
        this(without.anomaly + "-realtime", without.first, without.others | DependencyGraph.REALTIME, without.apart);
    }

    String anomaly() {
        return anomaly;
    }

    /** The type of the first edge. */
    int first() {
        return first;
    }

    /** The types of the other edges. */
    int others() {
        return others;
    }

    /** Whether edges of the first type must not be adjacent. */
    boolean apart() {
        return apart;
    }
}
