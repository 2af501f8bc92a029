/**
 * Operation histories, which record client requests and responses with their times. This package contains the model and
 * the recorder, {@code edn} reads and writes files, and the other packages check histories. Nothing here depends on the
 * server.
 */
@NullMarked
package dev.seedlog.histories;

import org.jspecify.annotations.NullMarked;
