package dev.seedlog.server.telemetry;

import dev.seedlog.base.Uuid;
import dev.seedlog.request.RequestContext;
import dev.seedlog.server.config.ClientMatcher;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Extracts the client attributes that are matched against subscriptions and used as labels on the client's metrics. */
final class ClientAttributes {

    private static final int LONGEST_LABEL = 256;

    private ClientAttributes() {
    }

    /** The attributes by the names that subscriptions use. */
    static Map<String, String> of(Uuid instanceId, RequestContext context) {
        Map<String, String> attributes = new LinkedHashMap<>();
        if (context.clientId() != null) {
            attributes.put(ClientMatcher.CLIENT_ID, context.clientId());
        }
        attributes.put(ClientMatcher.CLIENT_INSTANCE_ID, instanceId.toString());
        attributes.put(ClientMatcher.CLIENT_SOFTWARE_NAME, context.connection().software().name());
        attributes.put(ClientMatcher.CLIENT_SOFTWARE_VERSION, context.connection().software().version());
        attributes.put(ClientMatcher.CLIENT_SOURCE_ADDRESS, context.client().address().host());
        attributes.put(ClientMatcher.CLIENT_SOURCE_PORT, String.valueOf(context.client().address().port()));
        return attributes;
    }

    /** The labels as alternating keys and values. The port is left out, because it changes with each connection. */
    static List<String> labels(Uuid instanceId, RequestContext context) {
        List<String> labels = new ArrayList<>();
        of(instanceId, context).forEach((name, value) -> {
            if (!name.equals(ClientMatcher.CLIENT_SOURCE_PORT)) {
                labels.add(name);
                labels.add(value.substring(0, Math.min(value.length(), LONGEST_LABEL)));
            }
        });
        return labels;
    }
}
