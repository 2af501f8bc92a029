package dev.seedlog.metadata.security;

import dev.seedlog.wire.metadata.DelegationTokenRecord;
import dev.seedlog.wire.metadata.UserScramCredentialRecord;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The quotas, ACLs, credentials and delegation tokens in a metadata image. The original records are retained, so that
 * writing a snapshot loses no information.
 *
 * @param quotas the values by key, by entity
 * @param acls the ACLs
 * @param scram the credentials by user
 * @param tokens the delegation tokens by id
 */
public record SecurityImage(TreePMap<QuotaEntity, TreePMap<String, Double>> quotas,
        AclsImage acls,
        TreePMap<ScramUser, UserScramCredentialRecord> scram,
        TreePMap<String, DelegationTokenRecord> tokens) {

    /** Nothing is set. */
    public static final SecurityImage EMPTY = new SecurityImage(TreePMap.empty(), AclsImage.EMPTY,
            TreePMap.empty(), TreePMap.empty());

    /** The delegation token with this id; null if it does not exist or has expired. */
    public @Nullable DelegationTokenRecord validToken(String tokenId, long nowMs) {
        DelegationTokenRecord token = tokens.get(tokenId);
        return token == null || token.expirationTimestamp() <= nowMs ? null : token;
    }

    public SecurityImage withQuotas(TreePMap<QuotaEntity, TreePMap<String, Double>> changed) {
        return new SecurityImage(changed, acls, scram, tokens);
    }

    public SecurityImage withAcls(AclsImage changed) {
        return new SecurityImage(quotas, changed, scram, tokens);
    }

    public SecurityImage withScram(TreePMap<ScramUser, UserScramCredentialRecord> changed) {
        return new SecurityImage(quotas, acls, changed, tokens);
    }

    public SecurityImage withTokens(TreePMap<String, DelegationTokenRecord> changed) {
        return new SecurityImage(quotas, acls, scram, changed);
    }
}
