package dev.seedlog.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.Attribute;
import javax.management.AttributeNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerBuilder;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.Query;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeBeansTest {

    private final FixedNode node = new FixedNode();

    private MBeanServer server() {
        NodeBeans.show(node);
        MBeanServerBuilder builder = new MetricsMBeanServerBuilder();
        return builder.newMBeanServer("test", null, builder.newMBeanServerDelegate());
    }

    @AfterEach
    void forget() {
        NodeBeans.show(null);
    }

    private static Set<String> names(MBeanServer server) throws JMException {
        return server.queryNames(new ObjectName("kafka.*:*"), null).stream().map(ObjectName::toString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theNodesMetricsAreBeansWithKafkasNames() throws JMException {
        node.topics = List.of("orders", "a:b");
        MBeanServer server = server();
        assertEquals(new TreeSet<>(Set.of("kafka.server:type=ReplicaManager,name=LeaderCount",
                "kafka.server:type=raft-metrics", "kafka.log:type=Log,name=Size,topic=orders",
                "kafka.log:type=Log,name=LogEndOffset,topic=orders", "kafka.log:type=Log,name=Size,topic=\"a:b\"",
                "kafka.log:type=Log,name=LogEndOffset,topic=\"a:b\"")), names(server));
        ObjectName leaders = new ObjectName("kafka.server:name=LeaderCount,type=ReplicaManager");
        assertEquals(2L, server.getAttribute(leaders, "Value"));
        assertEquals(7L, server.getAttribute(new ObjectName("kafka.server:type=raft-metrics"), "high-watermark"));
        assertEquals(1, server.getMBeanInfo(leaders).getAttributes().length);
        assertThrows(AttributeNotFoundException.class, () -> server.getAttribute(leaders, "Count"));
        assertThrows(AttributeNotFoundException.class, () -> server.setAttribute(leaders, new Attribute("Value", 5)));
    }

    @Test
    void beansComeAndGoWithTheirTopics() throws JMException {
        MBeanServer registered = MBeanServerFactory.newMBeanServer();
        MBeanServer server = NodeBeans.addTo(registered, 0);
        NodeBeans.show(node);
        node.topics = List.of("a:b");
        assertEquals(4, names(server).size());
        for (ObjectName name : server.queryNames(null, null)) {
            assertTrue(server.getMBeanInfo(name).getAttributes().length > 0, name::toString);
        }
        assertEquals(1, server.queryMBeans(null, Query.eq(Query.attr("high-watermark"), Query.value(7))).size());
        assertEquals(Set.of(), names(registered), "no bean keeps memory between calls");
        node.topics = List.of();
        assertEquals(2, names(server).size());
    }

    @Test
    void aQueryAboutTheJvmCreatesNoBeans() throws JMException {
        MBeanServer server = server();
        server.isRegistered(new ObjectName("java.lang:type=Memory"));
        NodeBeans.show(null);
        assertEquals(Set.of(), names(server));
    }

    @Test
    void aServerWithoutANodeHasNoSuchBeans() throws JMException {
        MBeanServer server = server();
        NodeBeans.show(null);
        assertEquals(Set.of(), names(server));
    }
}
