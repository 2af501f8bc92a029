package dev.seedlog.env.event;

/**
 * An authentication or authorization failure. Clients can trigger these failures repeatedly, so identical events are
 * reported at most once a minute.
 */
public sealed interface AccessEvent extends Event {

    /** The ACLs denied a request. */
    record Denied(Enum<?> api, Enum<?> operation, String resource, String user) implements AccessEvent {
        @Override
        public Subject subject() {
            return Subject.ACLS;
        }
    }

    /** A client failed to authenticate. */
    record AuthenticationFailed(String host, String listener, String reason) implements AccessEvent {
        @Override
        public Subject subject() {
            return Subject.CREDENTIALS;
        }
    }
}
