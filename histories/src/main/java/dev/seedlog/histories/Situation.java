package dev.seedlog.histories;

import java.util.List;

/**
 * The precondition of a check, like a "sometimes" assertion in Antithesis. For example, the check of the delivery limit
 * passes trivially unless a record reaches that limit. A situation occurs in correct runs, and describes what happened
 * in the run, never just that the check was executed.
 */
public interface Situation {

    /** What happened, such as "a record reached the delivery limit". */
    String title();

    /** The names of the violations that a bug could cause in this situation. */
    List<String> violations();

    /** The title and the violations, for reports. */
    default String describe() {
        return "\"" + title() + "\" (" + String.join(", ", violations()) + ")";
    }
}
