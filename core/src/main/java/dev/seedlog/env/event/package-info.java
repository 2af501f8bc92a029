/**
 * The events that explain an incident, as records: elections, truncations, repairs, rebalances. Code passes them to
 * {@code Probes.report}, never for each record or request. The log line, the simulator's report and its page are three
 * views of an event. Begin with {@code Event} and {@code ReplicaEvent}.
 *
 * <p>Changes of the metadata are in {@code metadata.MetadataChange}. Lines that explain no incident, such as those of
 * each start, are only logged.
 */
@NullMarked
package dev.seedlog.env.event;

import org.jspecify.annotations.NullMarked;
