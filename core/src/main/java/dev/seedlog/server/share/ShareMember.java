package dev.seedlog.server.share;

import dev.seedlog.metadata.TopicPartitionId;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.share.SharePartitionKey;

/** The sender of a ShareFetch or ShareAcknowledge. */
record ShareMember(String groupId, String memberId, ClientInfo client) {

    SharePartitionKey keyOf(TopicPartitionId id) {
        return new SharePartitionKey(groupId, id);
    }
}
