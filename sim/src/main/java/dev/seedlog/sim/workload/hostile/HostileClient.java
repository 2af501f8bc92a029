package dev.seedlog.sim.workload.hostile;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.LateInit;
import dev.seedlog.base.Nanos;
import dev.seedlog.base.config.SaslMechanism;
import dev.seedlog.env.RandomSource;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.sim.workload.acl.GuestUser;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.sasl.SaslCredentials;
import dev.seedlog.wire.sasl.SaslNetwork;
import java.util.List;

/** The context in which a {@link HostileAction} runs. Provides broker connections, test topics, randomness and time. */
final class HostileClient {

    private final ShardEnv env;
    private final Workload workload;
    private final HostileTopics topics;
    private final RandomSource random;
    @LateInit
    private HostPort broker;

    HostileClient(ShardEnv env, Workload workload, HostileTopics topics) {
        this.env = env;
        this.workload = workload;
        this.topics = topics;
        this.random = env.random().fork(HostileUser.NAME);
    }

    /** Aims new connections at the leader of the denied topic. Returns false if it is unknown. */
    boolean chooseBroker() {
        HostPort leader = topics.findLeader(HostileTopics.DENIED);
        broker = leader == null ? broker : leader;
        return leader != null;
    }

    /** Opens a connection that authenticates as the hostile user. */
    HostileConnection connect() {
        return connectAs(HostileUser.NAME);
    }

    /** Opens a connection of the hostile user to any broker. */
    HostileConnection connect(HostPort address) {
        return connectAs(HostileUser.NAME, address);
    }

    /** Opens a connection that authenticates as one of the users in {@link HostileUser}. */
    HostileConnection connectAs(String name) {
        return connectAs(name, broker);
    }

    private HostileConnection connectAs(String name, HostPort address) {
        ShardEnv user = SaslNetwork.of(env,
                new SaslCredentials(SaslMechanism.PLAIN, name, HostileUser.PASSWORD, random));
        return new HostileConnection(user, new HostPort(address.host(), GuestUser.PORT), workload.recorder(), false);
    }

    /** Opens a connection to the listener that requires authentication, but does not authenticate. */
    HostileConnection connectWithoutAuthentication() {
        return new HostileConnection(env, new HostPort(broker.host(), GuestUser.PORT), workload.recorder(), false);
    }

    /** Opens a connection of a super user to the same broker. It may receive the denied topic. */
    HostileConnection connectAsSuperUser() {
        return connectAsSuperUser(broker);
    }

    /** Opens a connection of a super user to any broker. */
    HostileConnection connectAsSuperUser(HostPort address) {
        return new HostileConnection(env, address, workload.recorder(), true);
    }

    HostileTopics topics() {
        return topics;
    }

    Workload workload() {
        return workload;
    }

    ShardEnv env() {
        return env;
    }

    RandomSource random() {
        return random;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Picks a random version of an API, not below {@code minVersion}. */
    short version(Api api, int minVersion) {
        int min = Math.max(minVersion, api.lowestVersion());
        return (short) (min + random.nextInt(api.highestVersion() - min + 1));
    }

    /** Runs a later step of an action. */
    void after(long delayMs, Runnable step) {
        env.timers().create("hostile step", step).startIn(Nanos.ofMillis(delayMs));
    }

    /** Fails the run with a violation. */
    void broken(String kind, Scope scope, String what) {
        workload.recorder().broken(kind, scope, what);
    }

    void reachedIf(RunSituation situation, boolean isReached) {
        workload.recorder().reachedIf(situation, isReached);
    }
}
