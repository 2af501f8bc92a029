package dev.seedlog.histories.edn;

import dev.seedlog.histories.Finding;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.Mop;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.Polled;
import dev.seedlog.histories.ProducerProfile;
import dev.seedlog.histories.Seen;
import dev.seedlog.histories.ShareValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts a history entry to EDN maps, lists and keywords. Map keys are in a fixed order. */
final class OpEncoder {

    private OpEncoder() {
    }

    static Map<Keyword, Object> encode(Op op) {
        Fields fields = new Fields()
                .put("process", op.isNemesis() ? new Keyword("nemesis") : op.process())
                .put("type", new Keyword(op.type().word()))
                .put("f", new Keyword(op.f().name()))
                .put("value", value(op.value()))
                .put("index", op.index())
                .put("time", op.timeNanos());
        for (int i = 0; i < op.extras().size(); i++) {
            fields.put(op.extras().name(i), op.extras().value(i));
        }
        return fields.map;
    }

    private static @Nullable Object value(OpValue value) {
        if (value instanceof OpValue.Mops mops) {
            return mops.steps().stream().map(OpEncoder::mop).toList();
        } else if (value instanceof OpValue.Num num) {
            return num.value();
        } else if (value instanceof OpValue.Cas cas) {
            return List.of(cas.expected(), cas.next());
        } else if (value instanceof OpValue.Numbers numbers) {
            return numbers.values();
        } else if (value instanceof OpValue.NumberSet set) {
            return new LinkedHashSet<>(set.values());
        } else if (value instanceof OpValue.Free free) {
            return free.data();
        }
        return value instanceof OpValue.Nil ? null : fields(value).map;
    }

    private static Fields fields(OpValue value) {
        if (value instanceof OpValue.Bounds bounds) {
            return new Fields()
                    .put("key", bounds.key())
                    .putIfKnown("start", bounds.start())
                    .putIfKnown("end", bounds.end());
        } else if (value instanceof OpValue.Membership membership) {
            Fields member = member(membership.group(), membership.member(), membership.generation());
            return membership.keys() == null ? member : member.put("keys", membership.keys());
        } else if (value instanceof OpValue.Offsets offsets) {
            return offsets(offsets);
        } else if (value instanceof ShareValue share) {
            return ShareValues.encode(share);
        } else if (value instanceof KeyProfile profile) {
            return new Fields()
                    .put("key", profile.key())
                    .put("topic-id", profile.topicId())
                    .put("topic-partition", profile.topicPartition())
                    .put("replicas", profile.replicas())
                    .put("cleanup", profile.cleanup().word())
                    .put("unclean-election?", profile.uncleanElection())
                    .put("read-committed?", profile.readCommitted())
                    .put("transactional?", profile.transactional());
        } else if (value instanceof ProducerProfile profile) {
            return new Fields()
                    .put("producer", profile.producer())
                    .put("acks", profile.acks())
                    .put("idempotent?", profile.idempotent())
                    .put("ordered?", profile.ordered());
        } else if (value instanceof Seen seen) {
            Fields fields = new Fields().put("anomaly", new Keyword(seen.anomaly())).put("what", seen.what());
            if (!seen.about().isEmpty()) {
                Map<Keyword, String> about = new LinkedHashMap<>();
                seen.about().forEach((kind, name) -> about.put(new Keyword(kind), name));
                fields.put("about", about);
            }
            return seen.offset() == Finding.NO_OFFSET ? fields : fields.put("offset", seen.offset());
        }
        throw new IllegalStateException("unsupported operation value: " + value);
    }

    private static Fields member(String group, String member, long generation) {
        Fields fields = new Fields().put("group", group);
        if (!member.isEmpty()) {
            fields.put("member", member);
        }
        return fields.putIfKnown("generation", generation);
    }

    private static Fields offsets(OpValue.Offsets offsets) {
        Fields member = member(offsets.group(), offsets.member(), offsets.generation());
        if (offsets.offsets() == null) {
            return member.put("keys", offsets.keys());
        }
        Map<Long, Long> byKey = new LinkedHashMap<>();
        for (int i = 0; i < offsets.keys().size(); i++) {
            byKey.put(offsets.keys().get(i), offsetOrNil(offsets.offsets().get(i)));
        }
        return member.put("offsets", byKey);
    }

    private static List<Object> mop(Mop mop) {
        if (mop instanceof Mop.Send send) {
            return List.of(new Keyword("send"), send.key(),
                    send.offset() == Mop.Send.NO_RESPONSE ? send.value() : record(send.offset(), send.value()));
        } else if (mop instanceof Mop.Poll poll) {
            return poll.response() == null ? List.of(new Keyword("poll"))
                    : List.of(new Keyword("poll"), polled(poll.response()));
        } else if (mop instanceof Mop.Append append) {
            return Arrays.asList(new Keyword("append"), append.key(), append.value());
        }
        Mop.ReadList read = (Mop.ReadList) mop;
        return Arrays.asList(new Keyword("r"), read.key(), read.values());
    }

    private static Map<Integer, List<List<Long>>> polled(List<Polled> partitions) {
        Map<Integer, List<List<Long>>> byKey = new LinkedHashMap<>();
        for (Polled polled : partitions) {
            List<List<Long>> records = byKey.computeIfAbsent(polled.key(), key -> new ArrayList<>());
            for (int i = 0; i < polled.size(); i++) {
                records.add(record(polled.offsets()[i], polled.values()[i]));
            }
        }
        return byKey;
    }

    private static List<Long> record(long offset, long value) {
        return Arrays.asList(offsetOrNil(offset), value);
    }

    private static @Nullable Long offsetOrNil(long offset) {
        return offset < 0 ? null : offset;
    }

    /** Builds a map whose keys are keywords. */
    static final class Fields {

        private final Map<Keyword, Object> map = new LinkedHashMap<>();

        Fields put(String name, @Nullable Object value) {
            map.put(new Keyword(name), value);
            return this;
        }

        /** Leaves out a negative number, which stands for an unknown one. */
        Fields putIfKnown(String name, long number) {
            return number < 0 ? this : put(name, number);
        }
    }
}
