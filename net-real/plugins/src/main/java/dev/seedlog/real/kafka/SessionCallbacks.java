package dev.seedlog.real.kafka;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.plugin.PluginException;
import dev.seedlog.real.plugin.JaasModules;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.security.auth.Subject;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.jspecify.annotations.Nullable;

/** The callback handler of one SASL exchange. It uses a handler instance only while a message is being evaluated. */
final class SessionCallbacks implements AuthenticateCallbackHandler {

    private final PluginInstances<AuthenticateCallbackHandler> handlers;
    private @Nullable AuthenticateCallbackHandler current;

    SessionCallbacks(PluginInstances<AuthenticateCallbackHandler> handlers) {
        this.handlers = handlers;
    }

    /** Runs SASL code, all of whose callbacks go to the same handler instance. */
    <T> T run(Subject subject, Callable<T> action) throws PluginException, SaslException {
        AuthenticateCallbackHandler handler = handlers.acquire();
        current = handler;
        try {
            return JaasModules.runAs(subject, action);
        } finally {
            current = null;
            handlers.release(handler);
        }
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        requireNonNull(current).handle(callbacks);
    }

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> modules) {
        // The instances are configured when they are created.
    }

    @Override
    public void close() {
        // The instances outlive the exchange.
    }
}
