package dev.seedlog.sim.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FrameSplitterTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7, 1_000})
    void collectsTheWantedFramesFromAnyPieces(int pieceBytes) {
        ByteBuffer stream = ByteBuffer.allocate(200);
        for (String frame : List.of("a wanted frame", "", "skipped, and long", "abc", "s", "another one")) {
            stream.putInt(frame.length()).put(frame.getBytes(UTF_8));
        }
        stream.putInt(-1).putInt(1).put((byte) 'x');
        List<String> frames = new ArrayList<>();
        FrameSplitter splitter = new FrameSplitter(new FrameSplitter.Receiver() {
            @Override
            public boolean wants(ByteBuffer head, int sizeBytes) {
                return sizeBytes == 0 || head.get(0) != 's';
            }

            @Override
            public void onFrame(ByteBuffer frame) {
                frames.add(UTF_8.decode(frame).toString());
            }
        });

        for (int at = 0; at < stream.position(); at += pieceBytes) {
            splitter.add(Arrays.copyOfRange(stream.array(), at, Math.min(at + pieceBytes, stream.position())));
        }

        assertEquals(List.of("a wanted frame", "", "abc", "another one"), frames);
    }
}
