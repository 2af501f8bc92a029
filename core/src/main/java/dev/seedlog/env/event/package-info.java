/**
 * Structured events that help to explain an incident: elections, truncations, repairs and rebalances. Code reports an
 * event through {@code Probes.report}, and never does so per record or per request. The same event feeds the broker's
 * log, the simulator's report and the timeline viewer. Start reading at {@code Event} and {@code ReplicaEvent}.
 *
 * <p>Metadata changes are defined in {@code metadata.change.MetadataChange}. Messages that do not help to explain an
 * incident, such as routine startup messages, are logged without an event.
 */
@NullMarked
package dev.seedlog.env.event;

import org.jspecify.annotations.NullMarked;
