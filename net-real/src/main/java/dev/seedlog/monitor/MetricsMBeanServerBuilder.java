package dev.seedlog.monitor;

import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerDelegate;

/**
 * Creates MBean servers that expose the metrics of the node in this process. The JVM instantiates the class named by
 * {@link #PROPERTY} when an MBean server is first needed, for example by a JMX port, an agent or jconsole.
 */
public final class MetricsMBeanServerBuilder extends MBeanServerBuilder {

    /** The system property of the JVM, which {@code bin/seedlog} sets. */
    public static final String PROPERTY = "javax.management.builder.initial";

    private static final long ATTACH_DELAY_SECONDS = 3;
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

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
        return NodeBeans.addTo(super.newMBeanServer(defaultDomain, outer, delegate), MAX_AGE_NANOS);
    }
}
