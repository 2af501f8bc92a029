package dev.seedlog.wire.extension;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Uuid;
import dev.seedlog.wire.IntList;
import dev.seedlog.wire.WireWriter;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;

/**
 * Pins each extension's tag, carriers and encoding, and the enum names that extensions send. Other releases depend on
 * all of these, so only add entries to the golden file. The test writes the actual text to {@code target}.
 */
class ExtensionGoldenFileTest {

    private static final Pattern DEFINITION =
            Pattern.compile("\"name\": \"(\\w+)\"[^\\[]+\"carriers\": \\[([^]]+)]");

    /** The last sample number. Every component gets a different number, so that a changed order is noticed. */
    private int counter;

    @Test
    void extensionsMatchTheGoldenFile() throws IOException, ReflectiveOperationException {
        StringBuilder text = new StringBuilder();
        Matcher definition = DEFINITION.matcher(Files.readString(Path.of("src/main/definitions/extensions.json")));
        while (definition.find()) {
            String carriers = definition.group(2).replaceAll("[\"\\s]", "");
            counter = 0;
            var value = (Extension) sample(Class.forName(getClass().getPackageName() + "." + definition.group(1)));
            var buffer = new ExpandableArrayBuffer();
            WireWriter out = new WireWriter().wrap(buffer, 0);
            value.write(out);
            text.append("%s\n  tag %s in %s\n  bytes [%s]\n".formatted(value, value.tag(), carriers,
                    HexFormat.of().formatHex(buffer.byteArray(), 0, out.sizeBytes())));
        }
        text.append("BalancerAction " + List.of(BalancerAction.values()) + "\n");
        text.append("BalancerState " + List.of(BalancerState.values()) + "\n");
        Files.writeString(Path.of("target/extensions.txt"), text);
        assertEquals(Files.readString(Path.of("src/test/golden/extensions.txt")), text.toString());
    }

    private Object sample(Type type) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list) {
            Type element = list.getActualTypeArguments()[0];
            return List.of(sample(element), sample(element));
        }
        Class<?> valueClass = (Class<?>) type;
        int number = ++counter;
        return switch (valueClass.getSimpleName()) {
            case "boolean" -> number % 2 == 0;
            case "int" -> number;
            case "long" -> (long) number;
            case "String" -> "s" + number;
            case "Uuid" -> new Uuid(1, number);
            case "IntList" -> IntList.of(number, -number);
            case "BufferSlice" -> BufferSlice.of(new byte[] {1, (byte) number});
            default -> sampleRecord(valueClass);
        };
    }

    private Object sampleRecord(Class<?> recordClass) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : recordClass.getRecordComponents()) {
            values.add(sample(component.getGenericType()));
        }
        return recordClass.getConstructors()[0].newInstance(values.toArray());
    }
}
