package dev.seedlog.testkit;

import dev.seedlog.env.RandomSource;
import dev.seedlog.testkit.Supervisor.Effect;
import java.util.List;

/**
 * Chooses the injection point ({@link Moment}) for a random fault. The initial choice is a Kafka client operation,
 * because it is not yet known whether the process uses a database. If the process turns out to use a database, the
 * choice may be changed to a database operation.
 */
final class RandomMoment {

    private static final List<Moment> OF_DATABASE =
            List.of(Moment.AFTER_STATEMENT, Moment.BEFORE_DATABASE_COMMIT, Moment.AFTER_DATABASE_COMMIT);
    /**
     * Upper bounds on the number of injection points to skip. Statements come in bursts, so without skipping, a fault
     * would nearly always hit the first statement in a burst.
     */
    private static final List<Integer> BURSTS = List.of(1, 4, 4, 32);

    private Moment moment;
    private int skipped;

    RandomMoment(Moment ofClient) {
        moment = ofClient;
    }

    /** Switches to a database injection point with a probability of 50%. */
    void includeDatabase(RandomSource random, boolean needsResponse) {
        if (random.nextInt(2) == 0) {
            moment = needsResponse ? Moment.AFTER_DATABASE_COMMIT : OF_DATABASE.get(random.nextInt(OF_DATABASE.size()));
            skipped = random.nextInt(BURSTS.get(random.nextInt(BURSTS.size())));
        }
    }

    void schedule(Supervisor victim, Effect effect, long deadlineNanos) {
        victim.at(moment, skipped, effect, deadlineNanos);
    }

    String words() {
        return moment.words() + (skipped == 0 ? "" : " but " + skipped);
    }
}
