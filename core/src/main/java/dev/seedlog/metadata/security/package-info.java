/** The security part of the cluster metadata: ACLs, SCRAM credentials, delegation tokens and client quotas. */
@NullMarked
package dev.seedlog.metadata.security;

import org.jspecify.annotations.NullMarked;
