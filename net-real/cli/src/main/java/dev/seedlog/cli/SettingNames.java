package dev.seedlog.cli;

import dev.seedlog.base.config.ConfigDefinition;
import dev.seedlog.base.config.ConfigKey;
import java.util.Iterator;

/** The settings of a node that have an effect, as {@code KEY=}. Shells complete {@code --override} with them. */
public final class SettingNames implements Iterable<String> {

    @Override
    public Iterator<String> iterator() {
        return ConfigDefinition.BROKER.keys().stream().filter(ConfigKey::implemented).map(key -> key.name() + "=")
                .iterator();
    }
}
