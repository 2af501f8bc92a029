package dev.seedlog.sim.workload.hostile;

import dev.seedlog.env.event.Subject;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.FetchResponse;

/**
 * Tries to hijack a super user's fetch session for a topic that the hostile user may not read. The broker must behave
 * as if the session did not exist.
 */
final class ForeignSession implements HostileAction {

    @Override
    public void start(HostileClient client) {
        short version = client.version(Api.FETCH, Fetches.FIRST_VERSION_WITH_SESSIONS);
        HostileConnection owner = client.connectAsSuperUser();
        HostileConnection intruder = client.connect();
        owner.send(Api.FETCH, version, Fetches.of(client.topics(), HostileTopics.DENIED).sessionEpoch(0).build(),
                opened -> {
                    int sessionId = ((FetchResponse) opened).sessionId();
                    intruder.send(Api.FETCH, version,
                            Fetches.of(client.topics()).sessionId(sessionId).sessionEpoch(1).build(), response -> {
                                client.reachedIf(RunSituation.FOREIGN_SESSION_TRIED, sessionId != 0);
                                check(client, (FetchResponse) response);
                                intruder.close();
                                owner.close();
                            });
                });
    }

    /** After a restart of the broker, the id could be that of a new session. With 31 random bits, it never is. */
    private static void check(HostileClient client, FetchResponse response) {
        if (response.errorCode() == ErrorCode.NONE.code()) {
            client.broken("acl-ignored", Scope.of(Subject.ACLS),
                    "the hostile user continued a fetch session of a super user, with "
                            + response.responses().size() + " topics");
        }
    }
}
