package dev.seedlog.share;

import dev.seedlog.wire.UnknownTaggedField;
import dev.seedlog.wire.extension.Extension;
import dev.seedlog.wire.extension.ShareUserField;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between an optional user name and the {@link ShareUserField} of a request or a state record. */
final class UserFields {

    private UserFields() {
    }

    static List<UnknownTaggedField> encode(@Nullable String user) {
        return user == null ? List.of() : Extension.fields(new ShareUserField(user));
    }

    static @Nullable String decode(@Nullable ShareUserField field) {
        return field == null ? null : field.user();
    }
}
