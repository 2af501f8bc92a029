package dev.seedlog.sim.replay;

import dev.seedlog.sim.plan.Fault;
import dev.seedlog.sim.plan.Plan;
import dev.seedlog.sim.plan.RunSettings;
import dev.seedlog.sim.plan.SimTopology;
import dev.seedlog.sim.workload.plan.WorkloadPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a plan file: a single EDN map with the components of a {@link Plan} and the outcome of the run at the
 * time it was saved. The keys mirror the plan's record components and all have defaults, so only renaming or removing a
 * component requires a new {@link #VERSION}.
 *
 * @param version the version of the format
 * @param violation the kind of the first violation; null if the run passed, or for a plan that never ran
 * @param hash the hash of the trace; null for a plan that never ran
 * @param faults the faults, first because they are read and edited most
 * @param noiseSeed the seed for delays and other random choices that the plan does not specify
 * @param topology the nodes
 * @param settings the configuration of the nodes and the simulated environment
 * @param workload the topics and the clients
 */
public record PlanFile(int version, @Nullable String violation, @Nullable String hash, List<Fault> faults,
        long noiseSeed, SimTopology topology, RunSettings settings, WorkloadPlan workload) {

    /** The version that this build writes and reads. */
    public static final int VERSION = 2;

    private static final String HEAD = "; A plan for Seedlog's simulator. 'seedlog replay FILE' runs it.\n";
    private static final long MAX_BYTES = 16L << 20;

    /** The file of a run. */
    public static PlanFile of(Run run) {
        Plan plan = run.plan();
        return new PlanFile(VERSION, run.firstViolation().orElse(null), run.result().trace().hex(), plan.faults(),
                plan.noiseSeed(), plan.topology(), plan.settings(), plan.workload());
    }

    /**
     * Reads a file.
     *
     * @throws BadPlanException if it has no plan of this version, or the parts of the plan do not fit together
     */
    public static PlanFile read(Path file) throws IOException {
        if (Files.size(file) > MAX_BYTES) {
            throw new BadPlanException("the file is too large for a plan");
        }
        return parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    }

    /**
     * Reads the text of a file.
     *
     * @throws BadPlanException as {@link #read} does
     */
    public static PlanFile parse(String text) {
        return new PlanReader(EdnNodeParser.parse(text)).read();
    }

    /** The plan. */
    public Plan plan() {
        return new Plan(topology, settings, workload, faults, noiseSeed);
    }

    /** The text of the file. */
    public String text() {
        return HEAD + EdnWriter.write(this, 0) + "\n";
    }

    /** Writes the file atomically with a rename, so that an interrupted process never leaves a partial plan. */
    public void write(Path file) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            // A rename would replace the link or the device itself.
            Files.writeString(file, text());
            return;
        }
        Path written = file.resolveSibling(file.getFileName() + ".tmp");
        Files.writeString(written, text());
        Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
