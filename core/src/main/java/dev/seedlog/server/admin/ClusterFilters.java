package dev.seedlog.server.admin;

import dev.seedlog.server.service.Checks;
import dev.seedlog.server.service.ResponseFilter;
import dev.seedlog.wire.message.DescribeClusterRequest;
import dev.seedlog.wire.message.DescribeClusterResponse;

/** Authorization filter for DescribeCluster responses. */
public final class ClusterFilters {

    /** The authorized operations in DescribeCluster. Every client may know the nodes. */
    public static final ResponseFilter<DescribeClusterRequest, DescribeClusterResponse> OPERATIONS =
            (access, response) -> response.toBuilder().clusterAuthorizedOperations(
                    Checks.clusterOperations(access, response.clusterAuthorizedOperations())).build();

    private ClusterFilters() {
    }
}
