/**
 * The member of a consumer group, with its commits. Begin with {@code GroupConsumer}. {@code ClassicMembership} has the
 * classic protocol with its assignors, and {@code ConsumerMembership} that of KIP-848.
 */
@NullMarked
package dev.seedlog.client.group;

import org.jspecify.annotations.NullMarked;
