/**
 * Describes administrative requests for the audit log. Start reading at {@link dev.seedlog.server.audit.AuditRules}.
 */
@NullMarked
package dev.seedlog.server.audit;

import org.jspecify.annotations.NullMarked;
