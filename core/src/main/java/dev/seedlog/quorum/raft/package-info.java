/**
 * Feeds network, disk and timer events to the Raft kernel, and performs the kernel's effects. Start with
 * {@code RaftDriver}.
 */
@NullMarked
package dev.seedlog.quorum.raft;

import org.jspecify.annotations.NullMarked;
