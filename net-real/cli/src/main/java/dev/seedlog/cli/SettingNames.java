package dev.seedlog.cli;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import java.util.Iterator;

/** Shell completion candidates for {@code --override}: every node setting that has an effect, as {@code KEY=}. */
public final class SettingNames implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
        return ConfigDefinition.BROKER.keys().stream().filter(ConfigKey::implemented).map(key -> key.name() + "=")
                .iterator();
    }
}
