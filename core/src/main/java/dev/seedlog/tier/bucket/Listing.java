package dev.seedlog.tier.bucket;

import dev.seedlog.env.store.ListedObject;
import dev.seedlog.env.store.ObjectStore;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lists objects page after page. */
public final class Listing {
    private Listing() {
    }

    /** Lists all objects whose keys begin with a prefix. */
    public static void all(ObjectStore store, String prefix, StoreDone<List<ListedObject>> done) {
        range(store, prefix, "", key -> false, done);
    }

    /**
     * Lists the objects after a key.
     *
     * @param isEnough whether no page is needed after one that ends with this key
     */
    public static void range(ObjectStore store, String prefix, String afterKey, Predicate<String> isEnough,
            StoreDone<List<ListedObject>> done) {
        List<ListedObject> found = new ArrayList<>();
        store.list(prefix, afterKey, new StoreDone<>() {
            @Override
            public void onSuccess(List<ListedObject> page) {
                found.addAll(page);
                if (page.size() < ObjectStore.MAX_PAGE_OBJECTS || isEnough.test(page.get(page.size() - 1).key())) {
                    done.onSuccess(found);
                } else {
                    store.list(prefix, page.get(page.size() - 1).key(), this);
                }
            }

            @Override
            public void onFailure(StoreError error) {
                done.onFailure(error);
            }
        });
    }
}
