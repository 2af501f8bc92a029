package dev.seedlog.cli.client;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.security.ClientSecurity;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of a {@link ClientSession}.
 *
 * @param bootstrap the bootstrap servers
 * @param clientId the client id in request headers
 * @param security the TLS and authentication settings
 * @param timeout the time limit for a call, including retries
 * @param awaitsBroker whether the first connection is retried until the timeout
 * @param sharedProperties the bootstrap servers, the security protocol and the trusted certificates
 */
record ConnectionSettings(List<HostPort> bootstrap, String clientId, ClientSecurity security, Duration timeout,
        boolean awaitsBroker, Map<String, String> sharedProperties) {
}
