package dev.seedlog.real.plugin;

import dev.seedlog.env.plugin.SaslPlugin;
import javax.security.sasl.SaslServer;

/** A SASL exchange that is backed by a {@link SaslServer}, which principal builders can inspect. */
public interface SaslServerSession extends SaslPlugin.Session {

    SaslServer server();
}
