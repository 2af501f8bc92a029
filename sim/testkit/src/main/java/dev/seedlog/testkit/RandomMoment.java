package dev.seedlog.testkit;

import dev.seedlog.env.RandomSource;
import dev.seedlog.testkit.Supervisor.Effect;
import java.util.List;

/** The moment of a random fault. It is drawn before the process has shown whether it uses a database. */
final class RandomMoment {

    private static final List<Moment> OF_DATABASE =
            List.of(Moment.AFTER_STATEMENT, Moment.BEFORE_DATABASE_COMMIT, Moment.AFTER_DATABASE_COMMIT);
    /** The bounds of the skipped moments. Statements come in bursts, and the next one is nearly always the first. */
    private static final List<Integer> BURSTS = List.of(1, 4, 4, 32);

    private Moment moment;
    private int skipped;

    RandomMoment(Moment ofClient) {
        moment = ofClient;
    }

    /** Moves half of the faults to a moment of the database. */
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
