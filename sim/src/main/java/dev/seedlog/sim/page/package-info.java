/**
 * The timeline viewer, which shows a run or an operation history as a self-contained web page. Start with {@code Page},
 * which collects {@code Mark}s in lanes, and {@code RunRecording}, which feeds it from the simulator. The viewer's
 * HTML, CSS and scripts are resources of this package. Text reports are in {@code sim.report}.
 */
@NullMarked
package dev.seedlog.sim.page;

import org.jspecify.annotations.NullMarked;
