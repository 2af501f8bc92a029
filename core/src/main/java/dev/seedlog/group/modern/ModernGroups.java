package dev.seedlog.group.modern;

import dev.seedlog.group.GroupRecord;
import dev.seedlog.group.Groups;
import dev.seedlog.machine.DecisionBuilder;
import dev.seedlog.wire.message.OffsetCommitRequest;
import dev.seedlog.wire.message.OffsetFetchRequest;

/** Base class for group types that use member epochs to validate offset commits and offset fetches. */
public abstract class ModernGroups implements Groups {

    /**
     * The stored group in a request.
     *
     * @throws dev.seedlog.machine.RejectedException with GROUP_ID_NOT_FOUND if it does not exist or has another type
     */
    protected abstract ModernGroup<?, ?> require(String groupId);

    @Override
    public final void requireCommitPermission(OffsetCommitRequest request, short version,
            DecisionBuilder<GroupRecord> decision) {
        OffsetPermission.requireCommit(require(request.groupId()), request, version);
    }

    @Override
    public final void requireTransactionalCommitPermission(OffsetCommitRequest request) {
        OffsetPermission.requireTransactionalCommit(require(request.groupId()), request);
    }

    @Override
    public final void requireFetchPermission(OffsetFetchRequest.OffsetFetchRequestGroup request) {
        OffsetPermission.requireFetch(require(request.groupId()), request);
    }
}
