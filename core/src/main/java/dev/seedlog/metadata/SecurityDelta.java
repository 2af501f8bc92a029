package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.metadata.security.ScramUser;
import dev.seedlog.wire.metadata.AccessControlEntryRecord;
import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveAccessControlEntryRecord;
import dev.seedlog.wire.metadata.RemoveDelegationTokenRecord;
import dev.seedlog.wire.metadata.RemoveUserScramCredentialRecord;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The ACLs, credentials and delegation tokens that changed in a {@link MetadataDelta}. Changes that result from loading
 * a snapshot are not included.
 */
public final class SecurityDelta {

    private final SortedSet<Uuid> acls = new TreeSet<>();
    private final SortedSet<ScramUser> scram = new TreeSet<>();
    private final SortedSet<String> tokens = new TreeSet<>();

    void add(MetadataRecord record) {
        if (record.value() instanceof AccessControlEntryRecord acl) {
            acls.add(acl.id());
        } else if (record.value() instanceof RemoveAccessControlEntryRecord gone) {
            acls.add(gone.id());
        } else if (record.value() instanceof UserScramCredentialRecord credential) {
            scram.add(new ScramUser(credential.mechanism(), credential.name()));
        } else if (record.value() instanceof RemoveUserScramCredentialRecord gone) {
            scram.add(new ScramUser(gone.mechanism(), gone.name()));
        } else if (record.value() instanceof DelegationTokenRecord token) {
            tokens.add(token.tokenId());
        } else if (record.value() instanceof RemoveDelegationTokenRecord gone) {
            tokens.add(gone.tokenId());
        }
    }

    /** The ids of ACLs. */
    public SortedSet<Uuid> acls() {
        return acls;
    }

    /** The credentials of SCRAM. */
    public SortedSet<ScramUser> scram() {
        return scram;
    }

    /** The ids of delegation tokens. */
    public SortedSet<String> tokens() {
        return tokens;
    }
}
