package dev.seedlog.specs.broker.tenant;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import dev.seedlog.base.config.ConfigScope;
import dev.seedlog.base.config.TopicConfigKeys;
import dev.seedlog.sim.workload.hostile.LongConfigValues;
import dev.seedlog.sim.workload.hostile.OversizedValues;
import dev.seedlog.wire.Api;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The values of topic or group configurations that are set together. The keys come from the configuration tables. */
record ConfigValue(List<ConfigKey> keys, Extreme extreme) implements SizedInput {

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");
    private static final int MANY_PARTITIONS = 250;

    /** The direction in which a value is pushed. */
    enum Extreme {
        LONGEST, SMALLEST, LARGEST, CONTROL_CHARACTERS
    }

    static List<SizedInput> all() {
        List<SizedInput> all = new ArrayList<>();
        for (ConfigDefinition table : List.of(ConfigDefinition.TOPIC, ConfigDefinition.GROUP)) {
            List<ConfigKey> withDefault = table.keys().stream().filter(key -> key.defaultText() != null).toList();
            all.add(new ConfigValue(withDefault, Extreme.LONGEST));
            all.add(new ConfigValue(withDefault, Extreme.CONTROL_CHARACTERS));
            for (ConfigKey key : table.keys()) {
                all.add(new ConfigValue(List.of(key), Extreme.LONGEST));
                if (key.type().isNumber()) {
                    all.add(new ConfigValue(List.of(key), Extreme.SMALLEST));
                    all.add(new ConfigValue(List.of(key), Extreme.LARGEST));
                }
            }
        }
        return all;
    }

    @Override
    public List<Long> sizes() {
        if (extreme == Extreme.LONGEST || extreme == Extreme.CONTROL_CHARACTERS) {
            return OversizedValues.STRING_BYTES;
        }
        // Broker settings limit the group configurations further than the key's own range does.
        TreeSet<Long> numbers = new TreeSet<>(List.of(Long.MIN_VALUE, 0L, 1L, 10L, 100L, 4_000L, 5_000L, 15_000L,
                45_000L, 60_000L, (long) Integer.MAX_VALUE, Long.MAX_VALUE));
        NUMBER.matcher(keys.get(0).range().describe(keys.get(0).type())).results()
                .forEach(bound -> numbers.add(Long.valueOf(bound.group())));
        return List.copyOf(extreme == Extreme.SMALLEST ? numbers : numbers.descendingSet());
    }

    @Override
    public int maxCopies() {
        return extreme == Extreme.LONGEST ? 100 : 2;
    }

    /** Topics alternate between tiered and compacted. The first topic is wide, and the others multiply the topics. */
    @Override
    public boolean store(Tenant tenant, long size, int copy) {
        Map<String, String> values = new TreeMap<>();
        keys.forEach(key -> values.put(key.name(), switch (extreme) {
            case LONGEST -> LongConfigValues.of(key, (int) size);
            case CONTROL_CHARACTERS -> LongConfigValues.withControlCharacters(key);
            case SMALLEST, LARGEST -> String.valueOf(size);
        }));
        String name = tenant.newName();
        if (keys.get(0).scope() == ConfigScope.GROUP) {
            return tenant.configureGroup(name, values) && useGroup(tenant, name);
        }
        boolean isTiered = copy % 2 == 0 || keys.contains(TopicConfigKeys.SEEDLOG_REMOTE_RESTORED_OFFSETS);
        (isTiered ? TenantCluster.TIERED : TenantCluster.COMPACTED)
                .forEach(keys.size() > 1 ? values::put : values::putIfAbsent);
        boolean isWide = copy == 0 && extreme == Extreme.LONGEST
                && (keys.size() > 1 || "".equals(keys.get(0).defaultText()));
        int partitions = isWide ? MANY_PARTITIONS : copy < 2 ? TenantCluster.SHARDS : 1;
        if (!tenant.createTopic(name, partitions, values)) {
            return false;
        }
        tenant.produce(name, partitions, tenant.smallBatch(0));
        tenant.rollSegments(name, partitions);
        return true;
    }

    private boolean useGroup(Tenant tenant, String group) {
        switch (keys.size() > 1 ? "share" : keys.get(0).name().split("\\.")[0]) {
            case "consumer" -> tenant.call(Api.CONSUMER_GROUP_HEARTBEAT, tenant.values(group));
            case "streams" -> tenant.call(Api.STREAMS_GROUP_HEARTBEAT, tenant.values(group));
            default -> tenant.rejectRecords(group, tenant.user(), TenantCluster.PARTITIONS);
        }
        return true;
    }

    @Override
    public String toString() {
        return (keys.get(0).scope() + " config " + (keys.size() > 1 ? "all keys" : keys.get(0).name()) + ", " + extreme)
                .toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
