/** Committed offsets: how groups commit, read and delete them, and when they expire. */
@NullMarked
package dev.seedlog.group.offsets;

import org.jspecify.annotations.NullMarked;
