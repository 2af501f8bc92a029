package dev.seedlog.sim.workload.fuzz;

import static java.util.Objects.requireNonNull;

import dev.seedlog.wire.Api;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.parser.Parsers;

/**
 * A family of related APIs, with plausible values for their fields. {@code dictionaries.edn} has the content and
 * explains the format.
 *
 * @param first the requests that begin a sequence, in order
 * @param apis the APIs from which the remaining requests are picked
 * @param always the only values that some fields may have, by field name
 * @param sometimes the values that occasionally replace a field's valid value, by field name
 */
record FuzzDictionary(Route route, List<Api> first, List<Api> apis, Map<?, ?> always, Map<?, ?> sometimes) {

    static final List<FuzzDictionary> ALL = load();

    /** Where a sequence is sent, and as which user. */
    enum Route {
        /** Any broker, as a super user. */
        SUPER_USER,
        /** Any broker's SASL listener, without authenticating first. */
        UNAUTHENTICATED,
        /** The leader of the fuzzer's topic, as the fuzzer's user. */
        LEADER,
        /** The group coordinator, as the fuzzer's user. */
        GROUP_COORDINATOR,
        /** The transaction coordinator, as the fuzzer's user. */
        TRANSACTION_COORDINATOR
    }

    private static List<FuzzDictionary> load() {
        try (InputStream in = FuzzDictionary.class.getResourceAsStream("dictionaries.edn")) {
            Map<?, ?> file = (Map<?, ?>) Parsers.newParser(Parsers.defaultConfiguration())
                    .nextValue(Parsers.newParseable(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            return ((List<?>) get(file, "dictionaries")).stream()
                    .map(entry -> of((Map<?, ?>) entry, (Map<?, ?>) get(file, "sometimes"))).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FuzzDictionary of(Map<?, ?> entry, Map<?, ?> common) {
        Map<Object, Object> sometimes = new TreeMap<>(common);
        sometimes.putAll((Map<?, ?>) get(entry, "sometimes"));
        return new FuzzDictionary(Route.valueOf(get(entry, "route").toString()), apis(entry, "first"),
                apis(entry, "apis"), (Map<?, ?>) get(entry, "always"), sometimes);
    }

    private static List<Api> apis(Map<?, ?> entry, String key) {
        return ((List<?>) get(entry, key)).stream().map(name -> Api.valueOf(name.toString())).toList();
    }

    private static Object get(Map<?, ?> map, String key) {
        return requireNonNull(map.get(Keyword.newKeyword(key)), key);
    }
}
