package dev.seedlog.sim.cli;

import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.cli.main.Main;
import dev.seedlog.logging.LogOutput;
import dev.seedlog.sim.testcluster.TestClusterCommand;
import java.util.Map;
import java.util.function.Supplier;
import picocli.CommandLine;

/** The main class, which adds the simulator's commands to the commands in {@link Main}. */
public final class SimMain {

    private static final String SIM = "sim";
    private static final String REPLAY = "replay";
    private static final String TEST_CLUSTER = "test-cluster";

    private SimMain() {
    }

    /** Runs the command and exits with its status. */
    public static void main(String[] arguments) {
        if (arguments.length > 0 && (arguments[0].equals(SIM) || arguments[0].equals(REPLAY))) {
            // Simulated nodes log each injected fault as an error, which would hide the results.
            LogOutput.offByDefault();
            SimMain.class.getClassLoader().setPackageAssertionStatus("dev.seedlog", true);
        } else if (arguments.length > 0 && arguments[0].equals(TEST_CLUSTER)) {
            LogOutput.offByDefault();
        }
        System.exit(SeedlogCommand.execute(commandLine(arguments), arguments));
    }

    /** The command line for these arguments; without any, it has all commands. */
    public static CommandLine commandLine(String... arguments) {
        Map<String, Supplier<Object>> commands = Main.commands();
        // A method reference would load the class of its command immediately.
        commands.put(SIM, () -> new SimCommand());
        commands.put(REPLAY, () -> new ReplayCommand());
        commands.put(TEST_CLUSTER, () -> new TestClusterCommand());
        commands.put("storm", () -> new StormCommand());
        commands.put("workload", () -> new WorkloadCommand());
        commands.put("check", () -> new CheckCommand());
        return SeedlogCommand.commandLine(commands, arguments);
    }
}
