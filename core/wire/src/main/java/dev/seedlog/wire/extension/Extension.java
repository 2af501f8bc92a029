package dev.seedlog.wire.extension;

import static java.util.Objects.requireNonNull;

import dev.seedlog.wire.FixedList;
import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.WireWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The value of a Seedlog-specific tagged field. The value is stored among the unknown tagged fields of the enclosing
 * structure, so the generated message classes match Kafka's definitions exactly.
 *
 * <pre>
 * partition.unknownTaggedFields(Extension.fields(new GapsField(42)));   // the leader
 * GapsField gaps = GapsField.in(partition);                             // the follower; null under Kafka
 * </pre>
 */
public interface Extension {

    /** The lowest of Seedlog's tags, far above Kafka's. */
    int FIRST_TAG = 10_000;
    /** The feature that every Seedlog node supports, and no Kafka node. */
    String FEATURE = "seedlog.version";

    int tag();

    /** Encodes the value, without tag and size. */
    void write(WireWriter out);

    /** The tagged fields of a message with these extensions, in the order of their tags. Nulls are left out. */
    static List<UnknownTaggedField> fields(@Nullable Extension... extensions) {
        List<UnknownTaggedField> fields = new ArrayList<>(extensions.length);
        for (Extension extension : extensions) {
            if (extension != null) {
                fields.add(ExtensionCodec.encode(extension));
            }
        }
        fields.sort(Comparator.comparingInt(UnknownTaggedField::tag));
        return requireNonNull(FixedList.copyOf(fields));
    }
}
