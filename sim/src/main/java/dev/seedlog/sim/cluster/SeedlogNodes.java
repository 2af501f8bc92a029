package dev.seedlog.sim.cluster;

import dev.seedlog.base.config.Config;
import dev.seedlog.base.config.ConfigEntry;
import dev.seedlog.base.config.node.NodeConfig;
import dev.seedlog.base.config.node.StandaloneDefaults;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.node.BrokerProgram;
import dev.seedlog.quorum.storage.QuorumObserver;
import dev.seedlog.record.CodecInstances;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Creates simulated nodes that run the current Seedlog build. */
public final class SeedlogNodes implements NodeFactory {

    private final CodecInstances codecs;

    /** Nodes with all codecs. */
    public SeedlogNodes() {
        this(CodecInstances.pureJava());
    }

    public SeedlogNodes(CodecInstances codecs) {
        this.codecs = codecs;
    }

    @Override
    public NodeProgram create(Map<String, String> settings, QuorumObserver observer) {
        return new BrokerProgram(config(settings), codecs, observer);
    }

    /** The validated configuration. */
    static NodeConfig config(Map<String, String> settings) {
        List<ConfigEntry> entries = new ArrayList<>(StandaloneDefaults.entries());
        settings.forEach((name, value) -> entries.add(new ConfigEntry(name, value, "the plan")));
        return NodeConfig.of(Config.of(entries));
    }
}
