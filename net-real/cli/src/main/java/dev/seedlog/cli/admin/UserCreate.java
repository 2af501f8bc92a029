package dev.seedlog.cli.admin;

import dev.seedlog.base.LateInit;
import dev.seedlog.cli.client.ClientCommand;
import dev.seedlog.cli.client.ClientSession;
import dev.seedlog.cli.client.CommandFailure;
import dev.seedlog.cli.help.Examples;
import dev.seedlog.client.admin.UserCalls;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a SCRAM user. */
@Command(name = "create", description = {"Creates a SCRAM user.", PasswordOptions.HELP})
@Examples("seedlog user create bob --random-password --write-config bob.properties")
final class UserCreate extends ClientCommand {

    @Parameters(paramLabel = "USER", description = "The user name. Its principal in ACLs is User:USER.")
    @LateInit
    private String user;

    @Option(names = {"-m", "--mechanism"}, paramLabel = "NAME", split = ",",
            description = "SCRAM-SHA-256, SCRAM-SHA-512 or both. The listener must have it in sasl.enabled.mechanisms."
                    + " Default: SCRAM-SHA-256.")
    private List<ScramHash> hashes = List.of(ScramHash.SHA_256);

    @Option(names = "--iterations", paramLabel = "N", description = "The number of password hashing iterations, from "
            + ScramHash.MIN_ITERATIONS + " to " + ScramHash.MAX_ITERATIONS + ". Default: ${DEFAULT-VALUE}.")
    private int iterations = ScramHash.MIN_ITERATIONS;

    @Mixin
    private PasswordOptions password = new PasswordOptions();

    @Override
    protected void validate() {
        if (iterations < ScramHash.MIN_ITERATIONS || iterations > ScramHash.MAX_ITERATIONS) {
            throw CommandFailure.usage("--iterations must be from " + ScramHash.MIN_ITERATIONS + " to "
                    + ScramHash.MAX_ITERATIONS);
        }
        password.validate();
    }

    @Override
    protected void run(ClientSession session) {
        if (UserCommand.credentials(session, user).stream().anyMatch(existing -> hashes.contains(existing.hash()))) {
            throw CommandFailure.failed("user '" + user + "' exists; 'seedlog user update' changes its password");
        }
        List<UserCalls.Credential> credentials = hashes.stream().distinct()
                .map(hash -> new UserCalls.Credential(user, hash, iterations)).toList();
        password.set(session, terminal(), credentials);
        print(UserCommand.table(credentials));
    }
}
