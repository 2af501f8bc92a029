package dev.seedlog.env;

import dev.seedlog.machine.FakeClock;
import java.util.function.Consumer;

/** Failures of requests for tests. */
public final class UnexpectedFailures {

    private UnexpectedFailures() {
    }

    /** Fails the test at the first failed request. */
    public static RequestFailures forbidden() {
        return passedTo(cause -> {
            throw new AssertionError("a request has failed", cause);
        });
    }

    /** Passes on the exception of each failed request. */
    public static RequestFailures passedTo(Consumer<Throwable> causes) {
        return new RequestFailures(new FakeClock(), new Probes() {
            @Override
            public void hit(String id) {
                // Rare paths are not counted.
            }

            @Override
            public void requestFailed(Throwable cause) {
                causes.accept(cause);
            }
        });
    }
}
