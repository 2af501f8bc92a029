/** The member of a classic consumer group, with its assignors and commits. Begin with {@code GroupConsumer}. */
@NullMarked
package dev.seedlog.client.group;

import org.jspecify.annotations.NullMarked;
