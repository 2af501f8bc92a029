package dev.seedlog.request;

import static java.util.Objects.requireNonNull;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A callback that resumes a request in a later event loop iteration. It clears its reference to the request when the
 * client disconnects.
 *
 * @param <T> the callback that does the work
 */
final class Continuation<T> {

    /** Both are null after the request was dropped. */
    private @Nullable RequestContext context;
    private @Nullable T callback;

    Continuation(RequestContext context, T callback) {
        if (!context.abandoned()) {
            this.context = context;
            this.callback = callback;
            context.whenAbandoned(this::drop);
        }
    }

    private void drop() {
        context = null;
        callback = null;
    }

    /** The request, or null after it was dropped. */
    @Nullable RequestContext context() {
        return context;
    }

    /** Calls the callback, unless the request was dropped. An exception fails the request. */
    void resume(Consumer<T> call) {
        T present = callback;
        if (present != null) {
            requireNonNull(context).resume(() -> call.accept(present));
        }
    }

    /** Adds an action to run if the request is dropped; runs it immediately if that has already happened. */
    void whenAbandoned(Runnable action) {
        if (context == null) {
            action.run();
        } else {
            context.whenAbandoned(action);
        }
    }
}
