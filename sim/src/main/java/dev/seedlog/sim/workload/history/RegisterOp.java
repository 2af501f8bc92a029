package dev.seedlog.sim.workload.history;

import static java.util.Objects.requireNonNull;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.OpValue;
import dev.seedlog.sim.workload.plan.TopicPlan;
import dev.seedlog.wire.ErrorCode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Records a read or write of a topic's {@code max.message.bytes} in the history, so that the setting can be checked as
 * a linearizable register. The values written are larger than any batch, so they never cause a batch to be rejected.
 */
public final class RegisterOp {

    /** The configuration. */
    public static final String CONFIG = "max.message.bytes";

    private static final long FIRST_VALUE = 2_000_000;

    private final @Nullable Invocation open;
    private final @Nullable Extras about;

    private RegisterOp(@Nullable Invocation open, @Nullable Extras about) {
        this.open = open;
        this.about = about;
    }

    /** A topic is created with its first register value. */
    public static RegisterOp created(Recorder recorder, TopicPlan topic) {
        String value = topic.configs().get(CONFIG);
        return topic.kind() == TopicPlan.Kind.KEPT && value != null
                ? write(recorder, topic.name(), Long.parseLong(value)) : new RegisterOp(null, null);
    }

    public static RegisterOp write(Recorder recorder, String topic, long value) {
        Extras about = Extras.of(Extras.KEY, topic);
        return new RegisterOp(recorder.admins().invoke(F.WRITE, OpValue.num(value), about), about);
    }

    public static RegisterOp read(Recorder recorder, String topic) {
        Extras about = Extras.of(Extras.KEY, topic);
        return new RegisterOp(recorder.admins().invoke(F.READ, OpValue.NIL, about), about);
    }

    /** The value of a write. */
    public static long value(long number) {
        return FIRST_VALUE + number;
    }

    /** The write has succeeded. */
    public void done() {
        if (open != null) {
            open.ok(open.invoked().value(), requireNonNull(about));
        }
    }

    /** The read has returned this value. */
    public void found(long value) {
        requireNonNull(open).ok(OpValue.num(value), requireNonNull(about));
    }

    public void failed(ErrorCode error, boolean certain) {
        if (open != null) {
            Extras why = requireNonNull(about).with(Extras.ERROR, keyword(error));
            if (certain || open.invoked().f().equals(F.READ)) {
                open.fail(why);
            } else {
                open.info(why);
            }
        }
    }

    /** An error in the history's format. */
    public static Keyword keyword(ErrorCode error) {
        return new Keyword(error.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
}
