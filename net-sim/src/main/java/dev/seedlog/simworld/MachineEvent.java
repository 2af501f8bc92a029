package dev.seedlog.simworld;

import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import java.util.List;
import java.util.Locale;

/** The start or the end of a process, or a fault of its machine. */
public sealed interface MachineEvent extends Event {

    @Override
    default Subject subject() {
        return Subject.THIS_NODE;
    }

    /** The end of a process. */
    sealed interface End extends MachineEvent {
    }

    /** A process has started. */
    record Started() implements MachineEvent {
    }

    /** A process has shut down. */
    record Stopped() implements End {
    }

    /** A process has ended itself because of an error. */
    record Exited(int status, String reason) implements End {
    }

    /** A process got SIGKILL. */
    record Killed() implements End {
    }

    /** A process has ended with its machine. */
    record LostPower() implements End {
    }

    /** A process gets no more turns. */
    record Paused() implements MachineEvent {
    }

    /** A paused process continues. */
    record Resumed() implements MachineEvent {
    }

    /** The clocks have jumped, or changed their speed. */
    record ClockChanged() implements MachineEvent {
    }

    /** No link of the network is blocked any more. */
    record LinksHealed() implements MachineEvent {
    }

    /** A fault of the links to some peers. Its duration is 0 if it is not limited. */
    record LinkFault(Effect effect, List<String> peers, long durationMs) implements MachineEvent, Summarized {

        /** The states of a faulty link. */
        public enum Effect {
            BLOCKED_TO, CUT_WITH, SLOW_TO, RESET_WITH, SILENTLY_DEAD_WITH
        }

        @Override
        public String summary() {
            return "link " + effect.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + String.join(", ", peers)
                    + (durationMs == 0 ? "" : " for " + durationMs + " ms");
        }
    }

    /** A fault has changed or removed a file or a directory. */
    record FileChanged(String path, String effect) implements MachineEvent, Summarized {
        @Override
        public String summary() {
            return path + " " + effect;
        }
    }

    /** A fault hits a share of this node's requests to the object store. */
    record RequestFault(StoreFault fault, int permille, long durationMs) implements MachineEvent, Summarized {
        @Override
        public String summary() {
            return "object store: " + fault.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " for " + permille / 10
                    + "% of the requests, for " + durationMs + " ms";
        }
    }

    /** This node finds other objects at the URL of its store. */
    record WrongStore(boolean isEmpty, long durationMs) implements MachineEvent, Summarized {
        @Override
        public String summary() {
            return "object store: " + (isEmpty ? "an empty one" : "an earlier copy") + " for " + durationMs + " ms";
        }
    }

    /** A fault has changed, removed or restored an object of a partition. */
    record ObjectChanged(Subject subject, String url, String effect) implements MachineEvent, Summarized {
        @Override
        public String summary() {
            return "the object " + url.substring(url.lastIndexOf('/') + 1) + " " + effect;
        }
    }

    /** An operation of the disk has failed. */
    record DiskFault(String summary) implements MachineEvent, Summarized {
    }

    /** The files were copied to a new disk. */
    record DiskReplaced() implements MachineEvent {
    }
}
