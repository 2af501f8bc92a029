package dev.seedlog.sim.cluster;

import dev.seedlog.env.NodeProgram;
import dev.seedlog.sim.workload.client.KillableProgram;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The simulated hosts on which clients run. Each client has its own host. */
public final class ClientHosts {

    private final SimWorld world;
    private final List<SimNode> all = new ArrayList<>();
    private final Map<SimNode, KillableProgram> killable = new LinkedHashMap<>();

    public ClientHosts(SimWorld world) {
        this.world = world;
    }

    /** Starts a client on a new host. */
    public SimNode start(String name, NodeProgram program) {
        SimNode machine = world.node(name);
        all.add(machine);
        machine.start(1, program);
        if (program instanceof KillableProgram client) {
            killable.put(machine, client);
        }
        return machine;
    }

    /** All client hosts, in start order. The list grows when a client starts. */
    public List<SimNode> all() {
        return Collections.unmodifiableList(all);
    }

    /** The clients that may be killed, by host. The map grows when such a client starts. */
    public Map<SimNode, KillableProgram> killable() {
        return Collections.unmodifiableMap(killable);
    }
}
