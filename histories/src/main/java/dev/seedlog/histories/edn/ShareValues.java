package dev.seedlog.histories.edn;

import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.ShareValue;
import dev.seedlog.histories.ShareValue.Ack;
import dev.seedlog.histories.ShareValue.AckType;
import dev.seedlog.histories.ShareValue.Delivery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts share group operation values to and from EDN. */
final class ShareValues {

    private static final long NONE = -1;

    private ShareValues() {
    }

    static OpEncoder.Fields encode(ShareValue value) {
        OpEncoder.Fields fields = new OpEncoder.Fields().put("group", value.group());
        if (value instanceof ShareValue.Deliveries fetched) {
            Map<Integer, List<List<Long>>> byKey = new LinkedHashMap<>();
            fetched.records().forEach(record -> byKey.computeIfAbsent(record.key(), key -> new ArrayList<>())
                    .add(List.of(record.offset(), record.value(), (long) record.count())));
            return fields.put("member", fetched.member()).put("records", byKey);
        } else if (value instanceof ShareValue.Acks sent) {
            return fields.put("member", sent.member()).put("key", sent.key()).put("acks",
                    sent.acks().stream().map(ack -> List.of(ack.offset(), keyword(ack.type()))).toList());
        } else if (value instanceof ShareValue.Progress progress) {
            return fields.put("key", progress.key()).putIfKnown("start", progress.start())
                    .putIfKnown("lag", progress.lag());
        }
        ShareValue.Profile profile = (ShareValue.Profile) value;
        return fields.put("key", profile.key()).putIfKnown("start", profile.start()).put("lock-ms", profile.lockMs())
                .put("delivery-limit", profile.deliveryLimit()).put("read-committed?", profile.readCommitted())
                .put("reloads-recorded?", profile.reloadsRecorded());
    }

    static boolean hasRecords(@Nullable Object value) {
        return Shape.fieldOrNil(Shape.map(value, "the value"), "records") != null;
    }

    static ShareValue deliveries(@Nullable Object value) {
        Map<?, ?> map = Shape.fields(value, "the value", "group", "member", "records");
        List<Delivery> records = new ArrayList<>();
        Shape.map(Shape.field(map, "records"), ":records").forEach((key, listed) -> Shape.list(listed, "the records")
                .forEach(record -> records.add(delivery(Shape.key(key, "a key"), Shape.list(record, "a record")))));
        return new ShareValue.Deliveries(string(map, "group"), string(map, "member"), records);
    }

    private static Delivery delivery(int key, List<?> record) {
        if (record.size() != 3) {
            throw new BadShapeException("a record should be [offset value count] but is " + Shape.text(record));
        }
        return new Delivery(key, Shape.notNegative(record.get(0), "an offset"), Shape.number(record.get(1), "a value"),
                Shape.key(record.get(2), "a delivery count"));
    }

    static ShareValue acks(@Nullable Object value) {
        Map<?, ?> map = Shape.fields(value, "the value", "group", "member", "key", "acks");
        return new ShareValue.Acks(string(map, "group"), string(map, "member"), number(map, "key"),
                Shape.list(Shape.field(map, "acks"), ":acks").stream()
                        .map(ack -> ack(Shape.pair(ack, "an acknowledgement"))).toList());
    }

    private static Ack ack(List<?> pair) {
        for (AckType type : AckType.values()) {
            if (keyword(type).equals(pair.get(1))) {
                return new Ack(Shape.notNegative(pair.get(0), "an offset"), type);
            }
        }
        throw new BadShapeException("the acknowledgement " + Shape.text(pair.get(1)) + " is unknown");
    }

    static ShareValue progress(@Nullable Object value) {
        Map<?, ?> map = Shape.fields(value, "the value", "group", "key", "start", "lag");
        return new ShareValue.Progress(string(map, "group"), number(map, "key"), optional(map, "start"),
                optional(map, "lag"));
    }

    static ShareValue profile(@Nullable Object value) {
        Map<?, ?> map = Shape.fields(value, "the value", "group", "key", "start", "lock-ms", "delivery-limit",
                "read-committed?", "reloads-recorded?");
        return new ShareValue.Profile(string(map, "group"), number(map, "key"), optional(map, "start"),
                number(map, "lock-ms"), number(map, "delivery-limit"),
                Shape.flag(Shape.field(map, "read-committed?"), ":read-committed?"),
                Shape.flag(Shape.field(map, "reloads-recorded?"), ":reloads-recorded?"));
    }

    private static Keyword keyword(AckType type) {
        return new Keyword(type.name().toLowerCase(Locale.ROOT));
    }

    private static String string(Map<?, ?> map, String name) {
        return Shape.string(Shape.field(map, name), ":" + name);
    }

    private static int number(Map<?, ?> map, String name) {
        return Shape.key(Shape.field(map, name), ":" + name);
    }

    private static long optional(Map<?, ?> map, String name) {
        return Shape.numberOrNil(Shape.fieldOrNil(map, name), NONE, ":" + name);
    }
}
