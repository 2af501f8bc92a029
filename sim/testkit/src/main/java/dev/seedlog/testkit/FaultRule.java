package dev.seedlog.testkit;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.sim.rule.JsonFields;
import dev.seedlog.sim.rule.RequestRule;
import java.time.Duration;
import java.util.Objects;

/**
 * Describes a fault to inject into the application's requests. Each method returns a modified copy, and
 * {@link Cluster#inject} activates the result:
 *
 * <pre>{@code
 * ActiveRule rule = cluster.inject(FaultRule.on("Produce").topic("orders").error("NOT_ENOUGH_REPLICAS").times(2));
 * }</pre>
 *
 * <p>A rule needs exactly one action, and fires once by default. An action affects the entire request, including any
 * partitions that the rule does not select. If several rules match a request, the oldest applies. Requests between
 * brokers never match.
 */
public final class FaultRule {

    private final JsonObject fields = new JsonObject();

    private FaultRule() {
    }

    /**
     * Selects requests by their name in Kafka's protocol guide, such as {@code Produce} or {@code OffsetCommit}. The
     * name {@code commit} selects every request that commits offsets, a transaction or share group acknowledgements.
     */
    public static FaultRule on(String api) {
        return onAnyApi().with("api", api);
    }

    /** Selects requests regardless of their API. */
    public static FaultRule onAnyApi() {
        return new FaultRule();
    }

    /** Selects requests that name this topic, or whose fetch session contains it. */
    public FaultRule topic(String name) {
        return with("topic", name);
    }

    /** Selects requests for this partition of the {@link #topic}. */
    public FaultRule partition(int index) {
        return with("partition", (long) index);
    }

    /** Selects requests that name this group. Fetch and EndTxn requests do not name a group. */
    public FaultRule group(String id) {
        return with("group", id);
    }

    /** Selects requests from clients with this {@code client.id}. */
    public FaultRule clientId(String id) {
        return with("client_id", id);
    }

    /** Selects requests that name this {@code transactional.id}. */
    public FaultRule transactionalId(String id) {
        return with("transactional_id", id);
    }

    /** Selects requests that are sent to this broker. */
    public FaultRule broker(Broker broker) {
        return with("broker", (long) broker.id());
    }

    /** Returns a Kafka error, such as {@code NOT_COORDINATOR}, without applying the request. */
    public FaultRule error(String name) {
        return with("action", "error").with("error", name);
    }

    /** Applies the request, and then returns a Kafka error instead of the response. */
    public FaultRule errorAfter(String name) {
        return with("action", "error_after").with("error", name);
    }

    /** Applies the request, and then closes the connection instead of responding. */
    public FaultRule loseResponse() {
        return with("action", "lose_response");
    }

    /** Closes the connection without applying the request. */
    public FaultRule disconnect() {
        return with("action", "disconnect");
    }

    /** Delays the request, and all later requests on its connection, by at least one millisecond. */
    public FaultRule delay(Duration delay) {
        return with("action", "delay").with("delay_ms", delay.toMillis());
    }

    /** Delays the request until {@link ActiveRule#release} or {@link ActiveRule#discard} is called. */
    public FaultRule hold() {
        return with("action", "hold");
    }

    /** Only counts requests. Such a rule is optional, has no limit by default, and does not hide other rules. */
    public FaultRule count() {
        return with("action", "count");
    }

    /** Ignores the first matching requests. */
    public FaultRule skip(int requests) {
        return with("skip", (long) requests);
    }

    /** Fires for this many requests, or without a limit if the count is -1. */
    public FaultRule times(int count) {
        return with("times", (long) count);
    }

    /** Lets the test pass even if the rule never fires. */
    public FaultRule optional() {
        return with("optional", true);
    }

    private FaultRule with(String name, Object value) {
        if (fields.has(name)) {
            throw new IllegalArgumentException("the rule [" + this + "] already sets '" + name + "'");
        }
        FaultRule copy = new FaultRule();
        fields.members().forEach(copy.fields::put);
        copy.fields.put(name, Objects.requireNonNull(value, name));
        return copy;
    }

    JsonFields definition() {
        return new JsonFields(fields, RequestRule.FIELDS);
    }

    @Override
    public String toString() {
        return definition().toString();
    }
}
