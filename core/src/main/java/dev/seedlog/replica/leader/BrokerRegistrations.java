package dev.seedlog.replica.leader;

/** Looks up other brokers' registrations in the latest cluster metadata. */
public interface BrokerRegistrations {

    /** The current epoch of a broker; -1 if it is not registered. */
    long epoch(int brokerId);

    /** Whether a broker is neither fenced nor in controlled shutdown. */
    boolean isActive(int brokerId);
}
