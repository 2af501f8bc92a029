package dev.seedlog.sim.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.json.JsonObject;
import dev.seedlog.cli.ExitStatus;
import dev.seedlog.cli.SeedlogCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URLConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * The training run from which the launchers build the class cache of {@code seedlog test-cluster}. Starts the cluster,
 * makes the API calls of a typical test, and stops the cluster.
 */
public final class TestClusterTraining {

    private static final long TIMEOUT_SECONDS = 60;

    private TestClusterTraining() {
    }

    /** Ignores its arguments. The environment must not contain {@code SEEDLOG_TEST_TOKEN}. */
    public static void main(String[] arguments) {
        CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .execute(() -> Runtime.getRuntime().halt(ExitStatus.FAILURE));
        try {
            runTest(startCluster());
            // The command's shutdown hook stops the brokers, and deletes their data.
            System.exit(ExitStatus.OK);
        } catch (IOException e) {
            e.printStackTrace();
            System.exit(ExitStatus.FAILURE);
        }
    }

    /** Returns the URL of the API. */
    private static String startCluster() throws IOException {
        String[] arguments = {"test-cluster", "--topic=in"};
        PipedReader output = new PipedReader();
        CommandLine command = SimMain.commandLine(arguments).setOut(new PrintWriter(new PipedWriter(output)));
        new Thread(() -> SeedlogCommand.execute(command, arguments), "test cluster").start();
        return JsonObject.parse(new BufferedReader(output).readLine()).text("url");
    }

    private static void runTest(String url) throws IOException {
        post(url + "/topics/create", "{'name': 'out'}");
        post(url + "/records/write", "{'topic': 'in', 'records': [{'key': 'k', 'value': 'v'}]}");
        post(url + "/records/write", "{'topic': 'out', 'records': [{'value': 'v'}]}");
        post(url + "/records/read", "{'topic': 'out', 'count': 1}");
        post(url + "/rules/add", "{'api': 'Produce', 'action': 'count'}");
        post(url + "/brokers/find", "{'coordinator_of': 'g'}");
        post(url + "/pipeline/check", "{'input': 'in', 'output': 'out'}");
        post(url + "/rules/verify", "{}");
        post(url + "/report", "{}");
        post(url + "/reset", "{}");
    }

    /** {@code json} has single quotes instead of double quotes. */
    private static void post(String url, String json) throws IOException {
        URLConnection connection = URI.create(url).toURL().openConnection();
        connection.setDoOutput(true);
        connection.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
        try (InputStream response = connection.getInputStream()) {
            response.readAllBytes();
        }
    }
}
