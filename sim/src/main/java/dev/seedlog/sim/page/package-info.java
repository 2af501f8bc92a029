/**
 * Draws a run or a history as one web page that needs no network. Begin with {@code Page}, which collects {@code Mark}s
 * in lanes, and {@code RunRecording}, which fills it from the simulator. The page's HTML, style and scripts are
 * resources of this package. The reports in text are in {@code sim.report}.
 */
@NullMarked
package dev.seedlog.sim.page;

import org.jspecify.annotations.NullMarked;
