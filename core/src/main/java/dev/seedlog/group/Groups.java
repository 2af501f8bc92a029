package dev.seedlog.group;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The groups of a coordinator. */
public interface Groups {

    /** The group with this id. */
    @Nullable Group find(String groupId);

    /** All groups, in the order in which they were created. */
    Collection<? extends Group> all();
}
