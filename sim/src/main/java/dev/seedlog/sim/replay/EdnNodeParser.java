package dev.seedlog.sim.replay;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.Tag;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Scanner;
import us.bpsm.edn.parser.Scanners;
import us.bpsm.edn.parser.Token;
import us.bpsm.edn.printer.Printers;

/** Builds {@link EdnNode}s from the tokens of edn-java, whose own parser does not track line numbers. */
final class EdnNodeParser {

    private static final int MAX_DEPTH = 32;

    private final Scanner scanner = Scanners.newScanner();
    private final Input input;
    private Object token = Token.END_OF_INPUT;

    private EdnNodeParser(String text) {
        this.input = new Input(text);
    }

    /** @throws BadPlanException unless the text is one value of maps, vectors and scalars */
    static EdnNode parse(String text) {
        EdnNodeParser parser = new EdnNodeParser(text);
        parser.advance(0);
        EdnNode root = parser.value(parser.input.line, "", 0);
        if (parser.advance(0) != Token.END_OF_INPUT) {
            throw parser.error("a plan must be a single map in { }, but there is more than one value");
        }
        return root;
    }

    /** Reads the value that begins with the current token. */
    private EdnNode value(int line, String path, int depth) {
        if (token == Token.BEGIN_MAP) {
            return new EdnNode(entries(path, depth + 1), line, path);
        }
        if (token == Token.BEGIN_VECTOR) {
            List<EdnNode> items = new ArrayList<>();
            while (advance(depth) != Token.END_VECTOR) {
                items.add(value(input.line, path, depth + 1));
            }
            return new EdnNode(items, line, path);
        }
        return new EdnNode(token == Token.NIL ? null : scalar("a value"), line, path);
    }

    private Map<Object, EdnNode> entries(String path, int depth) {
        Map<Object, EdnNode> entries = new LinkedHashMap<>();
        while (advance(depth) != Token.END_MAP_OR_SET) {
            Object key = scalar("a key");
            int line = input.line;
            advance(depth);
            EdnNode value = value(line, path + " " + Printers.printString(key), depth);
            if (entries.put(key, value) != null) {
                throw value.error("this key occurs twice");
            }
        }
        return entries;
    }

    private Object scalar(String expected) {
        if (token instanceof Token || token instanceof Tag) {
            throw error(token == Token.END_OF_INPUT ? "the plan is truncated"
                    : "expected " + expected + "; maps are in { }, and lists in [ ]");
        }
        return token;
    }

    /** Moves to the next token that {@code #_} does not discard. */
    private Object advance(int depth) {
        if (depth > MAX_DEPTH) {
            throw error("the plan is nested too deeply");
        }
        for (token = scan(); token == Token.DISCARD; token = scan()) {
            advance(depth + 1);
            value(input.line, "", depth + 1);
        }
        return token;
    }

    private Object scan() {
        try {
            return scanner.nextToken(input);
        } catch (EdnException | IllegalArgumentException e) {
            throw error(input.position > input.text.length() ? "the plan is truncated, or a quote is missing"
                    : "invalid EDN (" + e.getMessage() + "); durations and faults must be quoted, as in \"12s\"");
        }
    }

    private BadPlanException error(String problem) {
        return new EdnNode(null, input.line, "").error(problem);
    }

    /** Parser input that tracks the current line number. */
    private static final class Input implements Parseable {
        private final String text;
        private int position;
        private int line = 1;

        private Input(String text) {
            this.text = text.stripTrailing();
        }

        @Override
        public int read() {
            int next = position < text.length() ? text.charAt(position) : END_OF_INPUT;
            position++;
            line += next == '\n' ? 1 : 0;
            return next;
        }

        @Override
        public void unread(int last) {
            position--;
            line -= last == '\n' ? 1 : 0;
        }

        @Override
        public void close() {
        }
    }
}
