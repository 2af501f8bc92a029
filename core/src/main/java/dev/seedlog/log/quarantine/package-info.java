/**
 * Measures quarantined files, and deletes the files that are proven to be redundant. Start with {@link
 * dev.seedlog.log.quarantine.QuarantineCleaner}.
 */
@NullMarked
package dev.seedlog.log.quarantine;

import org.jspecify.annotations.NullMarked;
