package dev.seedlog.simjvm.agent;

import dev.seedlog.simjvm.hook.ScheduledThread;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Silences a Seedlog logger during simulation, because hundreds of runs would flood the user's log. A dynamic proxy is
 * used because it works with both SLF4J 2 and SLF4J 1.7, which the kafka-clients library depends on.
 */
record NodeLogger(Logger target) implements InvocationHandler {

    static Object wrap(Object logger) {
        return logger instanceof Logger target && target.getName().startsWith("dev.seedlog.")
                ? Proxy.newProxyInstance(Logger.class.getClassLoader(), new Class<?>[] {Logger.class},
                        new NodeLogger(target))
                : logger;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
            throws ReflectiveOperationException {
        return method.invoke(ScheduledThread.isDriver() ? NOPLogger.NOP_LOGGER : target, arguments);
    }
}
