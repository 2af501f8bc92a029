package dev.seedlog.sim.rule;

import dev.seedlog.base.json.JsonException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A test cluster's fault rules, in the order in which they were added. Any thread may use the set. */
public final class RuleSet {

    private final List<RequestRule> rules = new CopyOnWriteArrayList<>();
    private final AtomicInteger lastId = new AtomicInteger();

    /**
     * Adds a rule, which applies to all later requests, including those on existing connections.
     *
     * @param definition the {@link RequestRule#FIELDS}
     * @throws IllegalArgumentException if the definition is invalid
     */
    public RequestRule add(JsonFields definition) {
        try {
            RequestRule rule = new RequestRule(lastId.incrementAndGet(), definition);
            rules.add(rule);
            return rule;
        } catch (JsonException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** @throws IllegalArgumentException if there is no such rule */
    public RequestRule get(int id) {
        return rules.stream().filter(rule -> rule.id() == id).findFirst().orElseThrow(
                () -> new IllegalArgumentException("there is no rule " + id + "; a reset removes all rules"));
    }

    /** Updates all counting rules, and returns the first other rule that claims the request, or null. */
    @Nullable RequestRule claim(InterceptedRequest request) {
        return claim(selector -> selector.matches(request));
    }

    @Nullable RequestRule claim(Predicate<RequestSelector> matches) {
        RequestRule first = null;
        for (RequestRule rule : rules) {
            if (rule.action() != RuleAction.COUNT) {
                first = first == null && rule.tryClaim(matches) ? rule : first;
            } else if (rule.tryClaim(matches)) {
                rule.onFired();
            }
        }
        return first;
    }

    /** @throws AssertionError if a rule that is not optional has never fired, so that the test proves nothing */
    public void verifyFired() {
        for (RequestRule rule : rules) {
            String shortfall = rule.isOptional() ? null : rule.shortfall(1);
            if (shortfall != null) {
                throw new AssertionError(shortfall + ". Check which requests it selects, or make it optional.");
            }
        }
    }

    /** Discards and forgets all rules. */
    public void clear() {
        for (RequestRule rule : rules) {
            rule.discard();
            rules.remove(rule);
        }
    }
}
