package dev.seedlog.specs.wire;

import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.message.ApiVersionsResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.RandomGenerator;
import net.jqwik.api.sessions.JqwikSession;

/** Generates valid requests of all APIs and versions that a node serves. */
public final class SampleRequests {

    private static final int PER_VERSION = 2;

    private final List<Object> known;
    private final Random random;

    private SampleRequests(List<Object> known, Random random) {
        this.known = known;
        this.random = random;
    }

    /**
     * A request.
     *
     * @param api its API
     * @param version its version
     * @param message its body
     */
    public record Sample(Api api, int version, WireMessage message) {
    }

    /**
     * Generates a few requests for each version of each API.
     *
     * @param served what the node serves
     * @param known names, numbers, ids and bytes (as arrays) that the node knows; two of three values are among them
     */
    public static List<Sample> generate(ApiVersionsResponse served, List<Object> known, Random random) {
        SampleRequests samples = new SampleRequests(known, random);
        List<Sample> all = new ArrayList<>();
        JqwikSession.start();
        for (MessageSchema message : Schemas.all()) {
            for (ApiVersionsResponse.ApiVersion each : served.apiKeys()) {
                Api api = Api.forId(each.apiKey());
                if (message.name().equals(api.apiName() + "Request")) {
                    int lowest = Math.max(each.minVersion(), message.versions().from());
                    for (int version = lowest; version <= each.maxVersion(); version++) {
                        samples.generate(api, message, version, all);
                    }
                }
            }
        }
        JqwikSession.finish();
        return all;
    }

    private void generate(Api api, MessageSchema message, int version, List<Sample> all) {
        RandomGenerator<Map<String, Object>> values = TreeArbitraries.of(message, version).generator(1000);
        for (int i = 0; i < PER_VERSION; i++) {
            Map<?, ?> tree = (Map<?, ?>) withKnownValues(values.next(random).value());
            all.add(new Sample(api, version, SeedlogBridge.build(message, tree)));
        }
    }

    private Object withKnownValues(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(this::withKnownValues).toList();
        }
        if (value instanceof Map<?, ?> struct) {
            Map<Object, Object> changed = new LinkedHashMap<>();
            struct.forEach((name, field) -> changed.put(name, withKnownValues(field)));
            return changed;
        }
        if (value == null || random.nextInt(3) == 0) {
            return value;
        }
        Class<?> type = value instanceof Trees.Hex ? byte[].class : value.getClass();
        List<Object> same = known.stream().filter(type::isInstance).toList();
        if (same.isEmpty()) {
            return value;
        }
        Object chosen = same.get(random.nextInt(same.size()));
        return chosen instanceof byte[] bytes ? Trees.Hex.of(bytes) : chosen;
    }
}
