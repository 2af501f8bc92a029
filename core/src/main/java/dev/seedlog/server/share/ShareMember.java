package dev.seedlog.server.share;

import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.share.LockHolder;
import dev.seedlog.share.SharePartitionKey;

/** The share group member that sent a ShareFetch or ShareAcknowledge request. */
record ShareMember(String groupId, String memberId, ClientInfo client, String clientId) {

    /**
     * The member id together with the principal. Sessions and locks belong to it, because a member id is no secret:
     * ShareGroupDescribe lists it. The length keeps one user from spelling the id of another.
     */
    String qualifiedId() {
        return memberId.length() + ":" + memberId + client.requirePrincipal().inAcls();
    }

    SharePartitionKey keyOf(TopicPartitionId id) {
        return new SharePartitionKey(groupId, id);
    }

    LockHolder lockHolder() {
        return new LockHolder(client.user(), client.requirePrincipal().name(), clientId);
    }
}
