package dev.seedlog.env.store;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives the result of a request to an {@link ObjectStore}. Exactly one method is called, once.
 *
 * @param <T> the result of a request that succeeds
 */
public interface StoreDone<T extends @Nullable Object> {
    void onSuccess(T result);

    void onFailure(StoreError error);

    /** Passes the result to one of two functions. */
    static <T extends @Nullable Object> StoreDone<T> of(Consumer<T> onSuccess, Consumer<StoreError> onFailure) {
        return new StoreDone<>() {
            @Override
            public void onSuccess(T result) {
                onSuccess.accept(result);
            }

            @Override
            public void onFailure(StoreError error) {
                onFailure.accept(error);
            }
        };
    }

    /** Reports any result as a success without a result. */
    @SuppressWarnings("NullAway") // It does not see that a type argument is nullable.
    static <T> StoreDone<T> withoutResult(StoreDone<@Nullable Void> done) {
        return of(result -> done.onSuccess(null), done::onFailure);
    }
}
