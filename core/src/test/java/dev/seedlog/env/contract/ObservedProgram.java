package dev.seedlog.env.contract;

import dev.seedlog.env.NodeControl;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.ShardProgram;
import dev.seedlog.metric.MetricNumbers;
import dev.seedlog.metric.MetricReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A program whose metrics a test reads, in a world that runs on the test's thread. */
public final class ObservedProgram implements NodeProgram {

    private final NodeProgram program;
    private final List<ShardProgram> shards = new ArrayList<>();

    public ObservedProgram(NodeProgram program) {
        this.program = program;
    }

    @Override
    public ShardProgram createShard(ShardEnv env, NodeControl control) {
        ShardProgram shard = program.createShard(env, control);
        shards.add(shard);
        return shard;
    }

    /** The metrics of the node. */
    public MetricReport report() {
        MetricReport all = new MetricReport();
        for (ShardProgram shard : shards) {
            MetricReport own = new MetricReport();
            shard.report(own);
            all.addAll(own);
        }
        return all;
    }

    /** The values by their names, see {@link MetricNumbers}. */
    public Map<String, Double> metrics() {
        return MetricNumbers.of(report());
    }

}
