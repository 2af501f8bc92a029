package dev.seedlog.metric;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * A metric name in the form that Kafka uses for its JMX beans.
 *
 * @param domain such as {@code kafka.server}
 * @param type the kind of component, such as {@code ReplicaManager}
 * @param name the name of the bean, or of the attribute if the bean has several metrics
 * @param isAttribute whether the bean has several metrics, so that its object name has no {@code name}
 * @param tags additional properties of the object name, as alternating keys and values
 */
public record MetricName(String domain, String type, String name, boolean isAttribute, List<String> tags)
        implements Comparable<MetricName> {
    private static final Comparator<MetricName> ORDER = Comparator.comparing(MetricName::domain)
            .thenComparing(MetricName::type).thenComparing(MetricName::name).thenComparing(MetricName::isAttribute)
            .thenComparing(MetricName::tags, MetricName::compareTags);

    /** Copies the tags. */
    public MetricName {
        tags = List.copyOf(tags);
    }

    /** A metric with a bean of its own. */
    public static MetricName of(String domain, String type, String name, String... tags) {
        return new MetricName(domain, type, name, false, List.of(tags));
    }

    /** An attribute of a bean with several metrics. */
    public static MetricName attribute(String domain, String type, String name, String... tags) {
        return new MetricName(domain, type, name, true, List.of(tags));
    }

    /** Another attribute of the same bean. */
    public MetricName named(String attribute) {
        return new MetricName(domain, type, attribute, isAttribute, tags);
    }

    /** This name with one more tag. */
    public MetricName with(String key, String value) {
        List<String> more = new ArrayList<>(tags);
        more.add(key);
        more.add(value);
        return new MetricName(domain, type, name, isAttribute, more);
    }

    /**
     * This name with the tags of clients that share a quota. As in Kafka, the user is URL-encoded.
     *
     * @param user the user; empty for all
     * @param clientId the client id; empty for all
     */
    public MetricName ofClients(String user, String clientId) {
        MetricName named = user.isEmpty() ? this : with("user", encoded(user));
        return clientId.isEmpty() ? named : named.with("client-id", clientId);
    }

    /** The space is {@code %20}, and a star, which would make a bean's name a pattern, is encoded, too. */
    private static String encoded(String user) {
        return URLEncoder.encode(user, StandardCharsets.UTF_8).replace("+", "%20").replace("*", "%2A");
    }

    @Override
    public int compareTo(MetricName other) {
        return ORDER.compare(this, other);
    }

    /** Compares two lists of tags or labels, element by element. */
    public static int compareTags(List<String> one, List<String> other) {
        return Arrays.compare(one.toArray(String[]::new), other.toArray(String[]::new));
    }
}
