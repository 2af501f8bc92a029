package dev.seedlog.tier.bucket;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Helpers that list objects in the object store and handle pagination. */
public final class Listing {
    /** Sorts after every file name used in the {@link BucketLayout}. */
    private static final String AFTER_ALL_FILES = "z";

    private Listing() {
    }

    /** Lists all objects whose keys begin with a prefix. */
    public static void all(ObjectStore store, String prefix, StoreDone<List<ListedObject>> done) {
        range(store, prefix, "", key -> false, done);
    }

    /** Lists the folder names directly below a prefix, reading at most one result page per folder. */
    public static void folders(ObjectStore store, String prefix, StoreDone<SortedSet<String>> done) {
        addFolders(store, prefix, "", new TreeSet<>(), done);
    }

    private static void addFolders(ObjectStore store, String prefix, String afterKey, SortedSet<String> names,
            StoreDone<SortedSet<String>> done) {
        store.list(prefix, afterKey, StoreDone.of(page -> {
            String lastKey = "";
            for (ListedObject object : page) {
                int slash = object.key().indexOf('/', prefix.length());
                lastKey = slash < 0 ? object.key() : object.key().substring(0, slash + 1) + AFTER_ALL_FILES;
                if (slash >= 0) {
                    names.add(object.key().substring(prefix.length(), slash));
                }
            }
            if (page.size() < ObjectStore.MAX_PAGE_OBJECTS || lastKey.equals(afterKey)) {
                done.onSuccess(names);
            } else {
                addFolders(store, prefix, lastKey, names, done);
            }
        }, done::onFailure));
    }

    /**
     * Lists the objects whose keys sort after {@code afterKey}.
     *
     * @param isEnough receives the last key of a result page, and returns true to stop the listing
     */
    public static void range(ObjectStore store, String prefix, String afterKey, Predicate<String> isEnough,
            StoreDone<List<ListedObject>> done) {
        List<ListedObject> found = new ArrayList<>();
        store.list(prefix, afterKey, new StoreDone<>() {
            @Override
            public void onSuccess(List<ListedObject> page) {
                found.addAll(page);
                if (page.size() < ObjectStore.MAX_PAGE_OBJECTS || isEnough.test(page.getLast().key())) {
                    done.onSuccess(found);
                } else {
                    store.list(prefix, page.getLast().key(), this);
                }
            }

            @Override
            public void onFailure(StoreError error) {
                done.onFailure(error);
            }
        });
    }
}
