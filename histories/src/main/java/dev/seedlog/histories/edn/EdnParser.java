package dev.seedlog.histories.edn;

import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.Tagged;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.EdnIOException;
import us.bpsm.edn.EdnSyntaxException;
import us.bpsm.edn.Symbol;
import us.bpsm.edn.TaggedValue;
import us.bpsm.edn.parser.CollectionBuilder;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Parses the values in an EDN history file with edn-java, one at a time, because a history may not fit in memory.
 *
 * <p>Vectors and lists become {@link List}, and maps and sets keep their order. Keywords become {@link Keyword}, and
 * symbols and tagged values become {@link Tagged}.
 */
final class EdnParser {

    /** The result of {@link #next} at the end of the file. */
    static final Object END = Parser.END_OF_INPUT;

    private static final int MAX_DEPTH = 100;

    private final EdnInput in;
    private final Parser parser = Parsers.newParser(Parsers.newParserConfigBuilder()
            .setVectorFactory(() -> new Elements(elements -> elements))
            .setListFactory(() -> new Elements(elements -> elements))
            .setSetFactory(() -> new Elements(EdnParser::set))
            .setMapFactory(() -> new Elements(EdnParser::map))
            .putTagHandler(Parser.Config.EDN_INSTANT, TaggedValue::newTaggedValue)
            .putTagHandler(Parser.Config.EDN_UUID, TaggedValue::newTaggedValue)
            .build());
    private boolean started;
    private boolean withinList;
    private int depth;

    EdnParser(InputStream in) {
        this.in = new EdnInput(in);
    }

    /** The current line, counted from 1. */
    long line() {
        return in.line();
    }

    /**
     * Returns the next value of the file, or {@link #END}. If the file is one list or vector, its elements are the
     * values.
     *
     * @throws UnreadableHistoryException if the file is truncated or not valid notation
     */
    Object next() throws IOException {
        try {
            return nextValue();
        } catch (EdnIOException e) {
            throw e.getCause();
        } catch (EdnException | NumberFormatException e) {
            throw error(String.valueOf(in.isAtEnd() ? "the history is truncated: " + e.getMessage() : e.getMessage()));
        } catch (StackOverflowError e) {
            // edn-java recurses for each tag and within discarded values, where it calls no builder.
            throw error("values are nested too deeply");
        }
    }

    private Object nextValue() throws IOException {
        in.beginValue();
        int c = in.skipBlank();
        if (!started && (c == '[' || c == '(')) {
            in.read();
            withinList = true;
            c = in.skipBlank();
        }
        started = true;
        if (withinList && (c == ']' || c == ')')) {
            in.read();
            withinList = false;
            if (in.skipBlank() != EdnInput.END_OF_INPUT) {
                throw error("unexpected content after the end of the vector");
            }
        }
        Object value = parser.nextValue(in);
        if (value == END && withinList) {
            throw new EdnSyntaxException("the enclosing vector is never closed");
        }
        return convert(value);
    }

    private static Object convert(Object value) {
        if (value instanceof us.bpsm.edn.Keyword keyword) {
            return new Keyword(keyword.getPrefix().isEmpty() ? keyword.getName()
                    : keyword.getPrefix() + "/" + keyword.getName());
        }
        if (value instanceof Symbol symbol) {
            return new Tagged("", symbol.toString());
        }
        if (value instanceof TaggedValue tagged) {
            return new Tagged(tagged.getTag().toString().substring(1), convert(tagged.getValue()));
        }
        return value;
    }

    private static Map<Object, Object> map(List<Object> elements) {
        if (elements.size() % 2 != 0) {
            throw new EdnSyntaxException("a map has the key " + elements.getLast() + " without a value");
        }
        Map<Object, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < elements.size(); i += 2) {
            map.put(elements.get(i), elements.get(i + 1));
            if (map.size() <= i / 2) {
                throw new EdnSyntaxException("a map has the key " + elements.get(i) + " twice");
            }
        }
        return map;
    }

    private static Set<Object> set(List<Object> elements) {
        Set<Object> set = new LinkedHashSet<>();
        for (Object element : elements) {
            if (!set.add(element)) {
                throw new EdnSyntaxException("a set has " + element + " twice");
            }
        }
        return set;
    }

    private UnreadableHistoryException error(String what) {
        return new UnreadableHistoryException(in.line(), what);
    }

    /** Collects the elements of a collection in their order. The collections of edn-java are unordered. */
    private final class Elements implements CollectionBuilder {

        private final List<Object> elements = new ArrayList<>();
        private final Function<List<Object>, Object> collection;

        private Elements(Function<List<Object>, Object> collection) {
            this.collection = collection;
            if (++depth > MAX_DEPTH) {
                throw new EdnSyntaxException("values are nested more than " + MAX_DEPTH + " deep");
            }
        }

        @Override
        public void add(Object element) {
            elements.add(convert(element));
        }

        @Override
        public Object build() {
            depth--;
            return collection.apply(elements);
        }
    }
}
