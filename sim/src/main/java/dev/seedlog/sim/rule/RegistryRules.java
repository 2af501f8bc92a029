package dev.seedlog.sim.rule;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.Consumer;

/** Applies the fault rules for the API {@value #API} to the HTTP requests of a schema registry. */
public final class RegistryRules {

    /** The name by which a rule selects the registry. Rules without an API apply only to brokers. */
    static final String API = "SchemaRegistry";

    private final RuleSet rules;
    private final Consumer<String> report;

    /** {@code report} receives a line for each affected request. */
    public RegistryRules(RuleSet rules, Consumer<String> report) {
        this.rules = rules;
        this.report = report;
    }

    /**
     * Applies the first rule that is due, and blocks while the request is delayed or held.
     *
     * @param request the method and path
     * @return the HTTP status of an injected error, or 0 if the request should be served
     * @throws IOException if the connection should be closed
     */
    public int apply(String request) throws IOException {
        RequestRule rule = rules.claim(RequestSelector::isForRegistry);
        if (rule == null) {
            return 0;
        }
        report.accept(request + " " + switch (rule.action()) {
            case ERROR -> "gets an injected HTTP " + rule.httpStatus();
            case DELAY -> "is delayed for " + rule.delayMs() + " ms";
            case HOLD -> "is held";
            default -> "loses its connection";
        });
        rule.onFired();
        if (rule.action() == RuleAction.ERROR) {
            return rule.httpStatus();
        } else if (rule.action() == RuleAction.DISCONNECT || awaitEnd(rule) == RequestRule.State.DISCARDED) {
            throw new IOException("the rule [" + rule + "] has dropped the request");
        }
        return 0;
    }

    private static RequestRule.State awaitEnd(RequestRule rule) throws InterruptedIOException {
        try {
            return rule.awaitEnd(rule.action() == RuleAction.DELAY ? rule.delayMs() : Integer.MAX_VALUE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the registry is closing");
        }
    }
}
