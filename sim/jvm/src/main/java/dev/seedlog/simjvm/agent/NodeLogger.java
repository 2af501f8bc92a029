package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.Baton;
import java.util.ArrayDeque;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.SubstituteLogger;

/** A logger of Seedlog that is silent in a simulation. Hundreds of runs would otherwise flood the user's log. */
final class NodeLogger extends SubstituteLogger {

    private NodeLogger(Logger target) {
        super(target.getName(), new ArrayDeque<>(), true);
        setDelegate(target);
    }

    static Object wrap(Object logger) {
        return logger instanceof Logger target && target.getName().startsWith("dev.seedlog.") ? new NodeLogger(target)
                : logger;
    }

    @Override
    public Logger delegate() {
        return Baton.isDriver() ? NOPLogger.NOP_LOGGER : super.delegate();
    }
}
