package dev.seedlog.testkit;

import dev.seedlog.sim.rule.RequestRule;

/** A {@link FaultRule} that a cluster is applying. The rule ends with the test, which discards any held requests. */
public final class ActiveRule {

    private final RequestRule rule;
    private final DrivenCluster cluster;

    ActiveRule(RequestRule rule, DrivenCluster cluster) {
        this.rule = rule;
        this.cluster = cluster;
    }

    /** Returns the number of requests on which the rule has taken effect. */
    public int fired() {
        return rule.fired();
    }

    /** Waits until the rule has fired once; see {@link #await(int)}. */
    public ActiveRule await() {
        return await(1);
    }

    /**
     * Waits until the rule has fired this many times.
     *
     * @throws AssertionError after one minute, or ten minutes of virtual time
     */
    public ActiveRule await(int times) {
        cluster.await(() -> rule.shortfall(times));
        return this;
    }

    /** Ends the rule. Its held or delayed requests continue to the broker, even if the client has disconnected. */
    public void release() {
        rule.release();
    }

    /** Ends the rule. Its held or delayed requests are dropped, and their connections are closed. */
    public void discard() {
        rule.discard();
    }

    @Override
    public String toString() {
        return rule.toString();
    }
}
