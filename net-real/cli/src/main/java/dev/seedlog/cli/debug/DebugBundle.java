package dev.seedlog.cli.debug;

import dev.seedlog.base.HostPort;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.client.ConnectionOptions;
import dev.seedlog.cli.client.ObjectDescription;
import dev.seedlog.cli.client.TerminalCommand;
import dev.seedlog.cli.help.Examples;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the state of a cluster, and of the nodes on this host, to an archive. */
@Command(name = "bundle", description = {"Writes a ZIP archive from which a maintainer can diagnose a cluster.",
    "The archive has versions, configurations, status, replica states, quorum state and metrics. For each of the"
            + " cluster's nodes that runs on this host as the same user, it also has recent log lines, a thread dump"
            + " and disk usage.",
    "The archive contains no passwords, keys or records, but does contain host, topic, group and user names."
            + " summary.txt lists anything that could not be collected."},
        footer = {"", "Exit status: 0 written, even if incomplete, 2 usage, 5 cannot write, 130 interrupted."})
@Examples({"seedlog debug bundle", "seedlog debug bundle -o incident.zip -b broker1:9092,broker2:9092"})
final class DebugBundle extends TerminalCommand {

    @Option(names = {"-o", "--output"}, paramLabel = "FILE",
            description = "A new file, or - for standard output. Default: seedlog-bundle-TIME.zip.")
    private String output = "seedlog-bundle-"
            + DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC).format(Instant.now()) + ".zip";

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    @Override
    protected void run() {
        if (output.equals("-")) {
            if (terminal().isInteractive()) {
                throw CommandFailure.usage("redirect standard output to a file; with kubectl exec, omit -t");
            }
            write(terminal().out());
            return;
        }
        try (OutputStream file = createPrivate(Path.of(output))) {
            write(file);
        } catch (IOException e) {
            throw CommandFailure.failed("cannot write " + output + ": "
                    + (e instanceof FileAlreadyExistsException ? "it already exists" : CommandFailure.reason(e))
                    + "; choose another file, or use '--output -' for standard output");
        }
        print(new ObjectDescription().field("BUNDLE", output));
    }

    /** Creates a file that only its owner can read, if the file system has POSIX permissions. */
    private static OutputStream createPrivate(Path file) throws IOException {
        if (!file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        }
        return Channels.newOutputStream(
                Files.newByteChannel(file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
    }

    private void write(OutputStream out) {
        try (BundleArchive archive = new BundleArchive(out, this::warn)) {
            StringBuilder clusterId = new StringBuilder();
            List<HostPort> bootstrap = new ArrayList<>();
            archive.collect("the cluster's state", () -> {
                bootstrap.addAll(connection.bootstrapServers(terminal().environment()));
                withSession(connection, session -> new ClusterFiles(session, archive, clusterId::append).addAll());
            });
            // This comes last, so that the logs also cover the failures that occurred above.
            LocalNodes.addTo(archive, clusterId.toString(), bootstrap);
        } catch (UncheckedIOException e) {
            throw CommandFailure.failed("cannot write the archive: " + e.getMessage());
        }
    }
}
