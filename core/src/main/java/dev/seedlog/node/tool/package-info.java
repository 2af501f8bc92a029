/** Offline tools that format, inspect or recover the directories of a stopped node. */
@NullMarked
package dev.seedlog.node.tool;

import org.jspecify.annotations.NullMarked;
