package dev.seedlog.env.event;

/** A node has turned a client away. Clients can repeat that, so equal events are reported once a minute. */
public sealed interface AccessEvent extends Event {

    /** The ACLs do not allow a request. */
    record Denied(Enum<?> api, Enum<?> operation, String resource, String user) implements AccessEvent {
        @Override
        public Subject subject() {
            return Subject.ACLS;
        }
    }

    /** A client has not logged in. */
    record LoginFailed(String host, String listener, String reason) implements AccessEvent {
        @Override
        public Subject subject() {
            return Subject.CREDENTIALS;
        }
    }
}
