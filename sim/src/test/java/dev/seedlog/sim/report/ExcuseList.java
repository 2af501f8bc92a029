package dev.seedlog.sim.report;

import dev.seedlog.histories.Excuse;

/** The program behind {@code ci/sim/excuses.sh}, which prints what the simulator does not check, and why. */
public final class ExcuseList {

    private ExcuseList() {
    }

    /** Takes no arguments. */
    public static void main(String[] arguments) {
        for (Excuse excuse : Totals.EXCUSES) {
            System.out.printf("%s (%s)%n  %s%n  %s%n", excuse.id(), excuse.getClass().getSimpleName(),
                    excuse.description(), describe(excuse.reason()));
        }
    }

    private static String describe(Excuse.Reason reason) {
        return switch (reason.kind()) {
            case INHERENT -> "Inherent: " + reason.text();
            case KAFKA -> "Kafka: " + reason.text();
            case KNOWN_ISSUE -> "Known issue: \"" + reason.text() + "\".";
        };
    }
}
