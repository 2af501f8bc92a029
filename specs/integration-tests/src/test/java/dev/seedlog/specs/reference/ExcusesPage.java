package dev.seedlog.specs.reference;

import dev.seedlog.histories.Excuse;
import dev.seedlog.sim.report.Totals;
import java.util.stream.Collectors;

/** Generates the table of the simulator's excuses. */
final class ExcusesPage {
    private static final String TEMPLATE = """
            # What the simulator does not check

            An *excuse* is a place where the generator avoids a combination, the
            [fault budget](fault-injection.md#the-fault-budget) skips a fault, or a check makes an exception. Any excuse
            can hide a bug, so each excuse needs one of these reasons:

            - **Inherent:** No broker could do better, or no observer could tell the difference.
            - **Kafka:** Kafka's code or protocol decides the behavior.
            - **Known issue:** The [known issues](../reference/known-issues.md) document the limitation.

            A limitation of the tests is not a reason. Do not add an excuse only to make a seed pass.

            `seedlog sim --seeds 1..100 --counters` prints how often each excuse applied. If an excuse exempts
            acknowledged records from the durability checks, the command also prints the share of those records. A
            generator excuse counts once per seed.

            | Excuse | Defined in | Effect | Reason |
            |---|---|---|---|
            %s
            """;

    private ExcusesPage() {
    }

    static String text() {
        return TEMPLATE.formatted(Totals.EXCUSES.stream().map(ExcusesPage::row).collect(Collectors.joining("\n")));
    }

    private static String row(Excuse excuse) {
        String text = excuse.reason().text();
        String reason = switch (excuse.reason().kind()) {
            case INHERENT -> "Inherent. " + text;
            case KAFKA -> "Kafka. " + text;
            case KNOWN_ISSUE -> "Known issue: \"" + text + "\".";
        };
        return "| `" + excuse.id() + "` | `" + excuse.getClass().getSimpleName() + "` | " + excuse.description() + " | "
                + reason + " |";
    }
}
