package dev.seedlog.base.config.node;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.config.BrokerConfigKeys;
import dev.seedlog.base.config.ConfigException;
import dev.seedlog.base.config.EndpointText;

/**
 * A static voter of the metadata quorum.
 *
 * @param id the node id
 * @param endpoint the voter's controller listener address
 */
public record QuorumVoter(int id, HostPort endpoint) {

    /**
     * Parses {@code id@host:port}.
     *
     * @throws ConfigException if the text is invalid
     */
    static QuorumVoter parse(String text) {
        int at = text.indexOf('@');
        try {
            return new QuorumVoter(Integer.parseInt(text.substring(0, Math.max(0, at))),
                    EndpointText.parse(text.substring(at + 1)));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("Invalid value '" + text + "' for configuration "
                    + BrokerConfigKeys.CONTROLLER_QUORUM_VOTERS + ": each item must be ID@HOST:PORT");
        }
    }
}
