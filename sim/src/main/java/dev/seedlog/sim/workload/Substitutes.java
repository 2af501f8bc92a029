package dev.seedlog.sim.workload;

import dev.seedlog.sim.workload.client.KillableProgram;
import dev.seedlog.sim.workload.client.ReadingProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.plan.ClientPlan;
import dev.seedlog.sim.workload.txn.Derivations;
import org.jspecify.annotations.Nullable;

/**
 * Replaces some of a plan's clients with implementations that use a different client library. The replacements record
 * their operations in the same history as the other clients.
 */
@FunctionalInterface
public interface Substitutes {

    /** Replaces no client. */
    Substitutes NONE = (client, workload, derivations) -> null;

    /** The program of a replacement client. Consumers and group members must also implement {@link ReadingProgram}. */
    interface Program extends KillableProgram {

        /** Describes the pending work, or returns null. A pipeline is not asked before all writers have finished. */
        @Nullable String unfinished();
    }

    /** Creates the program of a client, or returns null to keep Seedlog's own. */
    @Nullable Program create(ClientPlan client, Workload workload, Derivations derivations);
}
