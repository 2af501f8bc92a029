package dev.seedlog.base.config.security;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;

/** The broker configuration keys for plugins and Kerberos. */
public final class PluginConfigKeys {

    public static final ConfigKey ALTER_CONFIG_POLICY = key("alter.config.policy.class.name");
    public static final ConfigKey CREATE_TOPIC_POLICY = key("create.topic.policy.class.name");
    public static final ConfigKey PRINCIPAL_BUILDER = key("principal.builder.class");
    public static final ConfigKey CLIENT_CALLBACK_HANDLER = key("sasl.client.callback.handler.class");
    public static final ConfigKey KERBEROS_KINIT_CMD = key("sasl.kerberos.kinit.cmd");
    public static final ConfigKey KERBEROS_MIN_TIME_BEFORE_RELOGIN = key("sasl.kerberos.min.time.before.relogin");
    public static final ConfigKey KERBEROS_PRINCIPAL_TO_LOCAL_RULES = key("sasl.kerberos.principal.to.local.rules");
    public static final ConfigKey KERBEROS_SERVICE_NAME = key("sasl.kerberos.service.name");
    public static final ConfigKey KERBEROS_TICKET_RENEW_JITTER = key("sasl.kerberos.ticket.renew.jitter");
    public static final ConfigKey KERBEROS_TICKET_RENEW_WINDOW_FACTOR = key("sasl.kerberos.ticket.renew.window.factor");
    public static final ConfigKey LOGIN_CALLBACK_HANDLER = key("sasl.login.callback.handler.class");
    public static final ConfigKey SERVER_CALLBACK_HANDLER = key("sasl.server.callback.handler.class");

    private PluginConfigKeys() {
    }

    private static ConfigKey key(String name) {
        return ConfigDefinition.BROKER.key(name);
    }
}
