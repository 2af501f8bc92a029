/** Stand-ins for Kerberos and for users' plugins, which cannot run in a simulation. */
@NullMarked
package dev.seedlog.simworld.plugin;

import org.jspecify.annotations.NullMarked;
