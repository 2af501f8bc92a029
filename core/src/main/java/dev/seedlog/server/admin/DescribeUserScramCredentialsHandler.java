package dev.seedlog.server.admin;

import dev.seedlog.metadata.MetadataView;
import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.DescribeUserScramCredentialsRequest;
import dev.seedlog.wire.message.DescribeUserScramCredentialsResponse;
import dev.seedlog.wire.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import dev.seedlog.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Handles DescribeUserScramCredentials, version 0 (KIP-554). Returns the mechanism and iteration count of each
 * credential. A request that lists no users describes all users.
 */
final class DescribeUserScramCredentialsHandler {

    private final MetadataView metadata;

    DescribeUserScramCredentialsHandler(MetadataView metadata) {
        this.metadata = metadata;
    }

    void handle(RequestContext context, DescribeUserScramCredentialsRequest request) {
        Map<String, Integer> timesAsked = new TreeMap<>();
        if (request.users() != null) {
            request.users().forEach(user -> timesAsked.merge(user.name(), 1, Integer::sum));
        }
        Map<String, List<CredentialInfo>> credentials = new TreeMap<>();
        for (Map.Entry<ScramUser, UserScramCredentialRecord> entry : metadata.image().security().scram().entrySet()) {
            if (timesAsked.isEmpty() || timesAsked.containsKey(entry.getKey().name())) {
                credentials.computeIfAbsent(entry.getKey().name(), name -> new ArrayList<>())
                        .add(CredentialInfo.builder().mechanism(entry.getKey().mechanism())
                                .iterations(entry.getValue().iterations()).build());
            }
        }
        if (timesAsked.isEmpty()) {
            credentials.keySet().forEach(name -> timesAsked.put(name, 1));
        }
        List<DescribeUserScramCredentialsResult> results = new ArrayList<>();
        timesAsked.forEach((name, times) -> results.add(result(name, times, credentials.get(name))));
        context.respond(DescribeUserScramCredentialsResponse.builder().results(results).build());
    }

    private static DescribeUserScramCredentialsResult result(String name, int timesAsked,
            @Nullable List<CredentialInfo> found) {
        DescribeUserScramCredentialsResult.Builder result = DescribeUserScramCredentialsResult.builder().user(name);
        if (timesAsked > 1) {
            return result.errorCode(ErrorCode.DUPLICATE_RESOURCE.code())
                    .errorMessage("Cannot describe SCRAM credentials for the same user twice in a single request: "
                            + name)
                    .build();
        }
        if (found == null) {
            return result.errorCode(ErrorCode.RESOURCE_NOT_FOUND.code())
                    .errorMessage("Attempt to describe a user credential that does not exist: " + name).build();
        }
        return result.credentialInfos(found).build();
    }
}
