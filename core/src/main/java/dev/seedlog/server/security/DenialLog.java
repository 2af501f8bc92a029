package dev.seedlog.server.security;

import dev.seedlog.base.RepeatedEvents;
import dev.seedlog.env.Clock;
import dev.seedlog.env.Probes;
import dev.seedlog.env.event.AccessEvent;
import dev.seedlog.metadata.AclOperation;
import dev.seedlog.metadata.ResourceType;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs denied operations. Identical denials are logged at most once per minute. */
final class DenialLog {

    private static final Logger LOG = LoggerFactory.getLogger(DenialLog.class);
    private static final int LONGEST_NAME = 256;

    private final Clock clock;
    private final Probes probes;
    private final RepeatedEvents denials = new RepeatedEvents(LOG::info);

    DenialLog(Clock clock, Probes probes) {
        this.probes = probes;
        this.clock = clock;
    }

    void add(RequestContext context, AclOperation operation, ResourceType type, String name) {
        Principal principal = context.client().requirePrincipal();
        AccessEvent.Denied denied = new AccessEvent.Denied(context.api(), operation, type + " " + printable(name),
                principal.type() + ":" + principal.name());
        if (denials.add(clock.nanoTime(), "Denied " + operation + " on " + denied.resource() + " to " + denied.user()
                + " from " + context.client().address().host(),
                " (" + denied.api() + " of client " + printable(String.valueOf(context.clientId())) + ")")) {
            probes.happened(denied);
        }
    }

    /** A text of the client without line breaks and of limited length, so that it cannot forge log lines. */
    private static String printable(String text) {
        StringBuilder printable = new StringBuilder();
        for (int i = 0; i < text.length() && i < LONGEST_NAME; i++) {
            printable.append(Character.isISOControl(text.charAt(i)) ? '?' : text.charAt(i));
        }
        return printable.toString();
    }
}
