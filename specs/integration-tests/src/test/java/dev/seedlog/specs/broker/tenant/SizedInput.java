package dev.seedlog.specs.broker.tenant;

import java.util.List;

/** Something that a tenant can make a node store, in a size of the tenant's choice. {@code toString} is its name. */
interface SizedInput {

    /** The sizes to try, starting with the most extreme. The unit depends on the input, such as bytes or elements. */
    List<Long> sizes();

    /** The maximum number of copies to store, if the node never rejects a copy and its memory keeps growing. */
    int maxCopies();

    /**
     * Sends one copy of the input, using new names.
     *
     * @param copy the number of copies that the node has accepted so far
     * @return whether the node accepted the copy
     */
    boolean store(Tenant tenant, long size, int copy);
}
