package dev.seedlog.monitor;

import static java.util.Objects.requireNonNull;

import dev.seedlog.metric.MetricReport;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.ObjectInstance;
import javax.management.ObjectName;
import javax.management.QueryExp;
import org.jspecify.annotations.Nullable;

/**
 * A proxy that adds the node's metrics to an MBean server. Metrics are collected on demand, when a client queries them
 * and the previous report is stale.
 *
 * <p>A registered MBean uses kilobytes of memory, and each partition has eleven MBeans. An MBean is therefore
 * registered only for the duration of a call, in a private server that provides standard JMX semantics. Clients are not
 * notified of new MBeans.
 */
final class NodeBeans implements InvocationHandler {
    private static final long TIMEOUT_MS = 2_000;

    private static volatile @Nullable MonitoredNode node;

    private final MBeanServer server;
    private final MBeanServer scratch = new MBeanServerBuilder().newMBeanServer("metrics", null, null);
    private final long maxAgeNanos;
    private ReportedBeans beans = new ReportedBeans(new MetricReport());
    private long nextReportNanos = System.nanoTime();

    private NodeBeans(MBeanServer server, long maxAgeNanos) {
        this.server = server;
        this.maxAgeNanos = maxAgeNanos;
    }

    /** A view of the server that has the metrics too. */
    static MBeanServer addTo(MBeanServer server, long maxAgeNanos) {
        return (MBeanServer) Proxy.newProxyInstance(MBeanServer.class.getClassLoader(),
                new Class<?>[] {MBeanServer.class}, new NodeBeans(server, maxAgeNanos));
    }

    /** Sets the node of this process. */
    static void show(MonitoredNode shown) {
        node = shown;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        ObjectName name = arguments != null && arguments[0] instanceof ObjectName first ? first : null;
        try {
            // A tool that watches only the JVM needs no report.
            if (name != null && (name.getDomain().startsWith("java.") || server.isRegistered(name))) {
                return method.invoke(server, arguments);
            }
            return switch (method.getName()) {
                case "queryNames", "queryMBeans" -> query(method, name, (QueryExp) requireNonNull(arguments)[1]);
                case "getMBeanCount" -> server.getMBeanCount() + (int) current().names().count();
                case "getDomains" -> Stream.concat(Stream.of(server.getDomains()),
                        current().names().map(ObjectName::getDomain)).distinct().toArray(String[]::new);
                default -> name == null ? method.invoke(server, arguments) : call(current(), name, method, arguments);
            };
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private Set<Object> query(Method method, @Nullable ObjectName pattern, @Nullable QueryExp condition)
            throws JMException, ReflectiveOperationException {
        Set<Object> found = new HashSet<>((Set<?>) method.invoke(server, pattern, condition));
        ReportedBeans reported = current();
        for (ObjectName name : reported.matching(pattern == null ? ObjectName.WILDCARD : pattern)) {
            if (condition == null) {
                found.add(method.getName().equals("queryNames") ? name
                        : new ObjectInstance(name, MetricBean.class.getName()));
            } else {
                found.addAll((Set<?>) call(reported, name, method, new Object[] {name, condition}));
            }
        }
        return found;
    }

    private synchronized Object call(ReportedBeans reported, ObjectName name, Method method,
            Object @Nullable [] arguments) throws JMException, ReflectiveOperationException {
        MetricBean bean = reported.find(name);
        if (bean == null) {
            return method.invoke(scratch, arguments);
        }
        scratch.registerMBean(bean, name);
        try {
            return method.invoke(scratch, arguments);
        } finally {
            scratch.unregisterMBean(name);
        }
    }

    private synchronized ReportedBeans current() {
        MonitoredNode asked = node;
        if (asked != null && System.nanoTime() - nextReportNanos >= 0) {
            MetricReport report = asked.report(TIMEOUT_MS);
            beans = report == null ? beans : new ReportedBeans(report);
            nextReportNanos = System.nanoTime() + maxAgeNanos;
        }
        return beans;
    }
}
