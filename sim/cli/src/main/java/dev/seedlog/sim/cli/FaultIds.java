package dev.seedlog.sim.cli;

import dev.seedlog.base.Spelling;
import dev.seedlog.sim.plan.FaultKind;
import dev.seedlog.sim.storm.StormFault;
import java.util.Iterator;
import java.util.stream.Stream;

/** The fault kinds that {@code --without} accepts, for use in shell completion and error messages. */
interface FaultIds extends Iterable<String> {

    /** The error for a value that is none of these. It names the closest one, or else all. */
    default String describeUnknown(String id) {
        return "--without: there is no fault '" + id + "'"
                + Spelling.closest(id, this).map(Spelling::hint).orElse("; valid faults: " + String.join(", ", this));
    }

    /** The faults of {@code sim}. */
    final class OfSim implements FaultIds {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(FaultKind.values()).map(FaultKind::id).iterator();
        }
    }

    /** The faults of {@code storm}. */
    final class OfStorm implements FaultIds {
        @Override
        public Iterator<String> iterator() {
            return Stream.of(StormFault.values()).map(StormFault::id).iterator();
        }
    }
}
