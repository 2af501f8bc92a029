package dev.seedlog.sim.run;

import dev.seedlog.client.ClientSettings;
import dev.seedlog.env.NodeProgram;
import dev.seedlog.sim.draw.SwarmConfig;
import dev.seedlog.sim.workload.acl.GuestUser;
import dev.seedlog.sim.workload.admin.TopicUserProgram;
import dev.seedlog.sim.workload.client.Workload;
import dev.seedlog.sim.workload.hostile.HostileProgram;
import dev.seedlog.sim.workload.hostile.HostileUser;
import dev.seedlog.sim.workload.operator.DirectoryMover;
import dev.seedlog.sim.workload.quota.QuotaProgram;
import dev.seedlog.sim.workload.security.GuestProgram;
import dev.seedlog.sim.workload.security.PasswordProgram;
import java.util.LinkedHashMap;
import java.util.Map;

/** The clients that use what only some seeds have, such as ACLs or several log directories. */
final class OptionalClients {

    private OptionalClients() {
    }

    /** Creates the clients for a configuration, by name and in the order of their start. */
    static Map<String, NodeProgram> of(SwarmConfig config, Workload workload, ClientSettings settings) {
        Map<String, NodeProgram> programs = new LinkedHashMap<>();
        if (config.topology().roles() != null) {
            programs.put("topic-user", new TopicUserProgram(workload, settings));
        }
        if (config.node().containsKey(SwarmConfig.AUTHORIZER)) {
            programs.put(GuestUser.NAME, new GuestProgram(workload, settings));
            programs.put(PasswordProgram.NAME, new PasswordProgram(workload, settings));
            programs.put(HostileUser.NAME, new HostileProgram(workload, settings));
        }
        if (config.node().containsKey(SwarmConfig.QUOTA_WINDOWS)) {
            programs.put(QuotaProgram.NAME, new QuotaProgram(workload, settings));
        }
        if (config.logDirs().size() > 1) {
            programs.put("directory-mover", new DirectoryMover(workload, settings, config.logDirs()));
        }
        return programs;
    }
}
