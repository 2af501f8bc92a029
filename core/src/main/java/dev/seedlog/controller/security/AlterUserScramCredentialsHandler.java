package dev.seedlog.controller.security;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.controller.call.CallContext;
import dev.seedlog.controller.call.ControllerCall;
import dev.seedlog.controller.call.RecordList;
import dev.seedlog.machine.Decision;
import dev.seedlog.machine.Rejection;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.MetadataRecord;
import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import dev.seedlog.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import dev.seedlog.wire.message.AlterUserScramCredentialsResponse;
import dev.seedlog.wire.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import dev.seedlog.wire.metadata.RemoveUserScramCredentialRecord;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import dev.seedlog.wire.sasl.ScramHash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles AlterUserScramCredentials, version 0 (KIP-554), which sets and deletes SCRAM credentials. The changes for
 * each user are atomic. Clients send salted passwords, and the metadata stores only keys derived from them.
 *
 * <p>Unlike in Kafka, one request can set a user's credentials for both SCRAM mechanisms.
 */
public final class AlterUserScramCredentialsHandler {

    /** The request as nodes send it to the active controller. */
    public static final ControllerCall<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> CALL =
            new Call();

    private static final Rejection DONE = new Rejection(ErrorCode.NONE, null);

    private final MetadataImage image;
    private final Map<ScramUser, WireMessage> changes = new LinkedHashMap<>();
    private final Map<String, Rejection> results = new LinkedHashMap<>();

    AlterUserScramCredentialsHandler(MetadataImage image) {
        this.image = image;
    }

    Decision<MetadataRecord, AlterUserScramCredentialsResponse> decide(AlterUserScramCredentialsRequest request) {
        for (ScramCredentialDeletion deletion : request.deletions()) {
            ScramUser user = new ScramUser(deletion.mechanism(), deletion.name());
            Rejection problem = problem(user);
            if (problem == DONE && !image.security().scram().containsKey(user)) {
                problem = new Rejection(ErrorCode.RESOURCE_NOT_FOUND,
                        "Attempt to delete a user credential that does not exist");
            }
            change(user, problem, RemoveUserScramCredentialRecord.builder().name(deletion.name())
                    .mechanism(deletion.mechanism()).build());
        }
        for (ScramCredentialUpsertion upsertion : request.upsertions()) {
            ScramUser user = new ScramUser(upsertion.mechanism(), upsertion.name());
            Rejection problem = problem(user);
            if (problem == DONE) {
                problem = problem(upsertion);
            }
            change(user, problem, problem == DONE ? record(upsertion) : null);
        }
        RecordList records = new RecordList();
        changes.forEach((user, record) -> {
            if (results.get(user.name()) == DONE) {
                records.add(record);
            }
        });
        return Decision.atomic(records.list(), AlterUserScramCredentialsResponse.builder().results(results()).build());
    }

    private void change(ScramUser user, Rejection problem, @Nullable WireMessage record) {
        if (changes.containsKey(user)) {
            results.put(user.name(), new Rejection(ErrorCode.DUPLICATE_RESOURCE,
                    "A user credential cannot be altered twice in the same request"));
            return;
        }
        changes.put(user, record);
        if (results.getOrDefault(user.name(), DONE) == DONE) {
            results.put(user.name(), problem);
        }
    }

    private Rejection problem(ScramUser user) {
        if (user.name().isEmpty()) {
            return new Rejection(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Username must not be empty");
        }
        if (ScramHash.forId(user.mechanism()) == null) {
            return new Rejection(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
        }
        if (!image.metadataVersion().hasScram()) {
            return new Rejection(ErrorCode.UNSUPPORTED_VERSION, "The current metadata.version does not support SCRAM");
        }
        return DONE;
    }

    private static Rejection problem(ScramCredentialUpsertion upsertion) {
        if (upsertion.iterations() < ScramHash.MIN_ITERATIONS) {
            return new Rejection(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too few iterations");
        }
        if (upsertion.iterations() > ScramHash.MAX_ITERATIONS) {
            return new Rejection(ErrorCode.UNACCEPTABLE_CREDENTIAL, "Too many iterations");
        }
        return DONE;
    }

    private static UserScramCredentialRecord record(ScramCredentialUpsertion upsertion) {
        ScramHash hash = requireNonNull(ScramHash.forId(upsertion.mechanism()));
        byte[] salted = upsertion.saltedPassword().toByteArray();
        return UserScramCredentialRecord.builder().name(upsertion.name()).mechanism(upsertion.mechanism())
                .salt(BufferSlice.of(upsertion.salt().toByteArray()))
                .storedKey(BufferSlice.of(hash.storedKey(salted)))
                .serverKey(BufferSlice.of(hash.serverKey(salted))).iterations(upsertion.iterations()).build();
    }

    private List<AlterUserScramCredentialsResult> results() {
        List<AlterUserScramCredentialsResult> all = new ArrayList<>();
        results.forEach((user, result) -> all.add(AlterUserScramCredentialsResult.builder().user(user)
                .errorCode(result.error().code()).errorMessage(result.message()).build()));
        return all;
    }

    private static final class Call
            extends ControllerCall<AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse> {

        Call() {
            super(Api.ALTER_USER_SCRAM_CREDENTIALS, Call::read, AlterUserScramCredentialsResponse::read);
        }

        /**
         * Reads a request and copies its bytes, because it may wait for the controller for several event loop
         * iterations.
         */
        private static AlterUserScramCredentialsRequest read(WireReader in, short version) {
            AlterUserScramCredentialsRequest request = AlterUserScramCredentialsRequest.read(in, version);
            return request.toBuilder().upsertions(request.upsertions().stream().map(upsertion -> upsertion.toBuilder()
                    .salt(BufferSlice.of(upsertion.salt().toByteArray()))
                    .saltedPassword(BufferSlice.of(upsertion.saltedPassword().toByteArray())).build()).toList())
                    .build();
        }

        @Override
        protected Decision<MetadataRecord, AlterUserScramCredentialsResponse> decide(
                CallContext call, AlterUserScramCredentialsRequest request) {
            return new AlterUserScramCredentialsHandler(call.controller().image()).decide(request);
        }

        @Override
        public AlterUserScramCredentialsResponse rejected(AlterUserScramCredentialsRequest request, short version,
                Rejection rejection) {
            Set<String> users = new LinkedHashSet<>();
            request.deletions().forEach(deletion -> users.add(deletion.name()));
            request.upsertions().forEach(upsertion -> users.add(upsertion.name()));
            List<AlterUserScramCredentialsResult> results = new ArrayList<>();
            users.forEach(user -> results.add(AlterUserScramCredentialsResult.builder().user(user)
                    .errorCode(rejection.error().code()).errorMessage(rejection.message()).build()));
            return AlterUserScramCredentialsResponse.builder().results(results).build();
        }

        @Override
        public short error(AlterUserScramCredentialsResponse response) {
            return response.results().isEmpty() ? 0 : response.results().get(0).errorCode();
        }
    }
}
