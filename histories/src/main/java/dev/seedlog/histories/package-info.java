/**
 * Operation histories: the requests of clients, their responses and the times of both. This package has the model and
 * the recorder, {@code edn} reads and writes files, and the other packages check histories. Nothing here depends on the
 * server.
 */
@NullMarked
package dev.seedlog.histories;

import org.jspecify.annotations.NullMarked;
