package dev.seedlog.monitor;

import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Creates MBean servers that have the metrics of this process's node. The JVM uses the class that {@link #PROPERTY}
 * names when a server is first needed, for instance by a JMX port, an agent or jconsole. Queries create the beans.
 */
public final class MetricsMBeanServerBuilder extends MBeanServerBuilder {

    /** The system property of the JVM, which {@code bin/seedlog} sets. */
    public static final String PROPERTY = "javax.management.builder.initial";

    private static final long ATTACH_DELAY_SECONDS = 3;
    private static final Set<String> QUERIES = Set.of("queryNames", "queryMBeans", "getMBeanCount", "isRegistered",
            "getDomains", "getMBeanInfo", "getObjectInstance", "getAttribute", "getAttributes");

    /** Shows a node in the MBean servers of this process, also in those that are created later. */
    public static void show(MonitoredNode node) {
        if (System.getProperty(PROPERTY) == null) {
            System.setProperty(PROPERTY, MetricsMBeanServerBuilder.class.getName());
        }
        NodeBeans.show(node);
    }

    /**
     * Creates the JVM's own server soon, without delaying the node's start. A tool that attaches to the process, such
     * as jconsole, cannot create it: the JVM serves such tools on a thread that does not see the class path.
     */
    public static void prepareForAttach() {
        CompletableFuture.delayedExecutor(ATTACH_DELAY_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(ManagementFactory::getPlatformMBeanServer);
    }

    @Override
    public MBeanServer newMBeanServer(String defaultDomain, MBeanServer outer, MBeanServerDelegate delegate) {
        MBeanServer server = super.newMBeanServer(defaultDomain, outer, delegate);
        NodeBeans beans = new NodeBeans(server);
        return (MBeanServer) Proxy.newProxyInstance(MBeanServer.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class}, (proxy, method, arguments) -> {
                    if (QUERIES.contains(method.getName()) && !isAboutJvm(arguments)) {
                        beans.refresh();
                    }
                    return call(server, method, arguments);
                });
    }

    /** A tool that watches only the JVM needs no report, and no beans for thousands of partitions. */
    private static boolean isAboutJvm(Object @Nullable [] arguments) {
        return arguments != null && arguments[0] instanceof ObjectName name && name.getDomain().startsWith("java.");
    }

    private static Object call(MBeanServer server, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(server, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
