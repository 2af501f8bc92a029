package dev.seedlog.specs.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.seedlog.cli.ExitStatus;
import dev.seedlog.sim.driver.ClusterDriver;
import dev.seedlog.sim.driver.RealCluster;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code seedlog acl} against a real cluster. */
class AclCommandTest {

    private static RealCluster start() {
        return ClusterDriver.real().config("allow.everyone.if.no.acl.found", "true")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start();
    }

    private static void awaitAcls(RealCluster cluster, int count) {
        cluster.awaitUntil(() -> CommandRun.of(cluster, "acl list").succeeds().lines().count() == count + 1);
    }

    @Test
    void rolesHaveTheOperationsOfKafkasToolAndAListHasAllThatApply() {
        try (RealCluster cluster = start()) {
            assertEquals("""
                    PRINCIPAL  HOST  PERMISSION  OPERATION  RESOURCE          NAME  PATTERN
                    User:bob   *     allow       read       topic             ord   prefixed
                    User:bob   *     allow       write      topic             ord   prefixed
                    User:bob   *     allow       create     topic             ord   prefixed
                    User:bob   *     allow       describe   topic             ord   prefixed
                    User:bob   *     allow       read       group             g     prefixed
                    User:bob   *     allow       write      transactional-id  t     prefixed
                    User:bob   *     allow       describe   transactional-id  t     prefixed
                    """, CommandRun.of(cluster,
                    "acl create -u bob --producer --consumer -t ord -g g --transactional-id t --prefixed").succeeds());
            CommandRun.of(cluster, "acl create -u * --deny -o All -t * --host 10.0.0.1").succeeds();
            awaitAcls(cluster, 8);
            assertEquals("""
                    PRINCIPAL  HOST      PERMISSION  OPERATION  RESOURCE  NAME  PATTERN
                    User:*     10.0.0.1  deny        all        topic     *     literal
                    User:bob   *         allow       write      topic     ord   prefixed
                    """, CommandRun.of(cluster, "acl list -u User:bob -t orders -o write").succeeds());
            CommandRun.of(cluster, "acl create -u eve -o read -g ranges --host 10.1.0.0/16").succeeds();
            awaitAcls(cluster, 9);
            assertEquals("""
                    PRINCIPAL  HOST         PERMISSION  OPERATION  RESOURCE  NAME    PATTERN
                    User:eve   10.1.0.0/16  allow       read       group     ranges  literal
                    """, CommandRun.of(cluster, "acl list -g ranges --host 10.1.2.3").succeeds());
        }
    }

    @Test
    void aBroadDeletionNeedsExecuteAndNoneTakesAclsThatOnlyApply() {
        try (RealCluster cluster = start()) {
            CommandRun.of(cluster, "acl create -u bob -u * -o read,alter-configs -t orders -t *").succeeds();
            awaitAcls(cluster, 8);
            assertEquals(2, CommandRun.of(cluster, "acl delete -u bob -o read -t orders").succeeds().lines().count());
            CommandRun.of(cluster, "acl delete -u bob -o read -t orders").fails(ExitStatus.FAILURE, "no ACL matches");
            awaitAcls(cluster, 7);
            String shown =
                    CommandRun.of(cluster, "acl delete -u bob").fails(ExitStatus.USAGE, "nothing was deleted").out();
            assertEquals(shown, CommandRun.of(cluster, "acl delete -u bob --execute").succeeds());
            awaitAcls(cluster, 4);
            CommandRun.of(cluster, "acl delete -t orders --execute").succeeds();
            awaitAcls(cluster, 2);

            CommandRun.of(cluster, "acl create -u carol -o alter --cluster").succeeds();
            cluster.awaitUntil(() -> CommandRun.of(cluster, "acl list").status() != ExitStatus.OK);
            CommandRun.of(cluster, "acl list").fails(ExitStatus.FAILURE, "CLUSTER_AUTHORIZATION_FAILED");
            CommandRun.of(cluster, "user list").fails(ExitStatus.FAILURE, "CLUSTER_AUTHORIZATION_FAILED");
            assertTrue(CommandRun.of(cluster, "status").succeeds().contains("the user may not describe the cluster"));
        }
    }

    @Test
    void anAclThatCouldNeverMatchIsRejectedBeforeConnecting() {
        Map.of("-t orders -o read", "an ACL needs --principal",
                "-u bob --consumer -t orders", "--consumer needs --topic and --group",
                "-u bob --producer -t orders --cluster", "no operation is named for --cluster",
                "-u bob -o raed -t orders", "did you mean 'read'?",
                "-u bob -o write -g billing", "a group has no operation 'write', only read, ",
                "-u bob -o read -t ord*", "the * in 'ord*' is not a wildcard",
                "-u bob -o read -t * --prefixed", "the * in '*' is not a wildcard",
                "-u bob -o read -t orders --host db.example", "is not an IP address",
                "-u bob -o read -t orders --host 10.0.0.0/33", "is not an IP address or range")
                .forEach((options, error) -> CommandRun.against("localhost:1").run("acl create " + options)
                        .fails(ExitStatus.USAGE, error));
    }

    @Test
    void namesThatNoClientOrTopicCanHaveAreRejected() {
        Map.of("-u team:ann -t orders", "write User:team:ann",
                "-u user:ann -t orders", "always have the type User",
                "-u User: -t orders", "needs the name of a user",
                "-u team-* -t orders", "the * in 'team-*' is not a wildcard",
                "-u ann -t orders,payments", "no topic can match",
                "-u ann -t orders --host 10.0.0", "is not an IP address",
                "-u ann -t orders --host 10.0.0.1:9092", "is not an IP address",
                "-u ann -t orders --host 10.0.0.01", "as text",
                "-u ann -t orders --host ::1", "as text")
                .forEach(
                        (options, error) -> CommandRun.against("localhost:1").run("acl create --deny -o all " + options)
                                .fails(ExitStatus.USAGE, error));
    }

    @Test
    void aUserWithAColonIsFoundByItsName() {
        try (var cluster = ClusterDriver.real().config("super.users", "User:ANONYMOUS")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer").start()) {
            CommandRun.of(cluster, "acl create -u User:team:ann --deny -o all -t orders --host 10.0.0.1"
                    + " --host 2001:db8:0:0:0:0:0:1").succeeds();

            cluster.awaitUntil(
                    () -> CommandRun.of(cluster, "acl list -u team:ann").succeeds().contains("User:team:ann"));
        }
    }
}
