package dev.seedlog.histories.edn;

import dev.seedlog.histories.Keyword;
import dev.seedlog.histories.Tagged;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import us.bpsm.edn.printer.Printer;
import us.bpsm.edn.printer.Printers;
import us.bpsm.edn.protocols.Protocol;

/**
 * Prints a value with edn-java, on one line. Collections keep their order and are spaced as Clojure prints them, so
 * that the same search pattern matches both Jepsen and Seedlog history files. Every list is printed as a vector.
 */
final class EdnPrinter {

    private static final Protocol<Printer.Fn<?>> PROTOCOL = Printers.defaultProtocolBuilder()
            .put(Map.class, (Printer.Fn<Map<?, ?>>) EdnPrinter::map)
            .put(List.class, (Printer.Fn<List<?>>) (list, printer) -> elements("[", list, ']', printer))
            .put(Set.class, (Printer.Fn<Set<?>>) (set, printer) -> elements("#{", set, '}', printer))
            .put(Keyword.class, (Printer.Fn<Keyword>) (keyword, printer) -> printer.append(':').append(keyword.name()))
            .put(Tagged.class, (Printer.Fn<Tagged>) EdnPrinter::tagged)
            .build();

    private EdnPrinter() {
    }

    static String print(Object value) {
        return Printers.printString(PROTOCOL, value);
    }

    private static void map(Map<?, ?> map, Printer printer) {
        printer.append('{');
        String separator = "";
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            printer.append(separator).printValue(entry.getKey()).append(' ').printValue(entry.getValue());
            separator = ", ";
        }
        printer.append('}');
    }

    private static void elements(String open, Collection<?> elements, char close, Printer printer) {
        printer.append(open);
        String separator = "";
        for (Object element : elements) {
            printer.append(separator).printValue(element);
            separator = " ";
        }
        printer.append(close);
    }

    private static void tagged(Tagged tagged, Printer printer) {
        if (tagged.tag().isEmpty()) {
            printer.append(String.valueOf(tagged.value()));
        } else {
            printer.append('#').append(tagged.tag()).append(' ').printValue(tagged.value());
        }
    }
}
