package dev.seedlog.cli.main;

import dev.seedlog.cli.ClusterCommand;
import dev.seedlog.cli.DiscardCorruptCommand;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.FormatCommand;
import dev.seedlog.cli.InfoCommand;
import dev.seedlog.cli.RandomUuidCommand;
import dev.seedlog.cli.RecoverCommand;
import dev.seedlog.cli.SeedlogCommand;
import dev.seedlog.cli.StartCommand;
import dev.seedlog.cli.admin.AclCommand;
import dev.seedlog.cli.admin.BrokerCommand;
import dev.seedlog.cli.admin.ConfigCommand;
import dev.seedlog.cli.admin.GroupCommand;
import dev.seedlog.cli.admin.StatusCommand;
import dev.seedlog.cli.admin.UserCommand;
import dev.seedlog.cli.balance.BalanceCommand;
import dev.seedlog.cli.client.ProcessTerminal;
import dev.seedlog.cli.client.Terminal;
import dev.seedlog.cli.client.TerminalCommand;
import dev.seedlog.cli.debug.DebugCommand;
import dev.seedlog.cli.migrate.MigrateCommand;
import dev.seedlog.cli.records.ConsumeCommand;
import dev.seedlog.cli.records.ProduceCommand;
import dev.seedlog.cli.records.TopicCommand;
import dev.seedlog.cli.tier.TierCommand;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.security.Security;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** The entry point for all commands except the simulator commands. A node never loads the simulator. */
public final class Main {

    private Main() {
    }

    /** Runs the command and exits with its status. */
    public static void main(String[] arguments) {
        shortenDnsCache();
        if (arguments.length > 0 && arguments[0].equals("start")) {
            tryStart(List.of(arguments).subList(1, arguments.length)).ifPresent(System::exit);
        }
        System.exit(SeedlogCommand.execute(SeedlogCommand.commandLine(commands(), arguments), arguments));
    }

    private static OptionalInt tryStart(List<String> arguments) {
        PrintWriter err = new PrintWriter(System.err, true, Charset.defaultCharset());
        try {
            return new StartCommand().tryRunDirectly(arguments, err);
        } catch (RuntimeException | Error e) {
            e.printStackTrace(err);
            return OptionalInt.of(ExitStatus.FAILURE);
        }
    }

    /** By default the JVM caches an address for 30 s, but a node can restart with a new address much sooner. */
    private static void shortenDnsCache() {
        String ttl = "networkaddress.cache.ttl";
        if (Security.getProperty(ttl) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(ttl, "1");
            String negativeTtl = "networkaddress.cache.negative.ttl";
            // The JDK's java.security file contains this default.
            if ("10".equals(Security.getProperty(negativeTtl))) {
                Security.setProperty(negativeTtl, "1");
            }
        }
    }

    /** A new table of the commands by name, in the order of the help. */
    public static Map<String, Supplier<Object>> commands() {
        return commands(new ProcessTerminal());
    }

    /** The same table, whose client commands use another terminal. */
    public static Map<String, Supplier<Object>> commands(Terminal terminal) {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("start", StartCommand::new);
        commands.put("cluster", () -> new ClusterCommand(Main.class));
        commands.put("topic", () -> TerminalCommand.commandLine(TopicCommand.class, terminal));
        commands.put("produce", () -> TerminalCommand.commandLine(ProduceCommand.class, terminal));
        commands.put("consume", () -> TerminalCommand.commandLine(ConsumeCommand.class, terminal));
        commands.put("group", () -> TerminalCommand.commandLine(GroupCommand.class, terminal));
        commands.put("acl", () -> TerminalCommand.commandLine(AclCommand.class, terminal));
        commands.put("user", () -> TerminalCommand.commandLine(UserCommand.class, terminal));
        commands.put("config", () -> TerminalCommand.commandLine(ConfigCommand.class, terminal));
        commands.put("status", () -> TerminalCommand.commandLine(StatusCommand.class, terminal));
        commands.put("broker", () -> TerminalCommand.commandLine(BrokerCommand.class, terminal));
        commands.put("balance", () -> TerminalCommand.commandLine(BalanceCommand.class, terminal));
        commands.put("tier", () -> TerminalCommand.commandLine(TierCommand.class, terminal));
        commands.put("migrate", () -> TerminalCommand.commandLine(MigrateCommand.class, terminal));
        commands.put("debug", () -> TerminalCommand.commandLine(DebugCommand.class, terminal));
        commands.put("format", FormatCommand::new);
        commands.put("info", InfoCommand::new);
        commands.put("random-uuid", RandomUuidCommand::new);
        commands.put("recover", RecoverCommand::new);
        commands.put("discard-corrupt", DiscardCorruptCommand::new);
        return commands;
    }
}
