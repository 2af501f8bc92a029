package dev.seedlog.ci.bench;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** Nodes that run {@link Floor}. They have only one topic, which is emptied before and after each use. */
final class FloorCluster extends BenchCluster {

    static final String TOPIC = "load-0000";

    FloorCluster(BenchTarget target, int nodes, int partitions, Path folder) {
        super(target, nodes, partitions, folder);
    }

    @Override
    long start() throws Exception {
        ByteBuffer request = ProduceFrames.request(TOPIC, 0, new BatchShape(100, 200).prepare());
        String classes = Path.of(Floor.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
        long startNanos = System.nanoTime();
        for (int node = 0; node < nodes; node++) {
            List<String> command = new ArrayList<>(List.of(NodeProcesses.JAVA, "-XX:+UseSerialGC", "-Xms8m", "-Xmx256m",
                    "-cp", classes, Floor.class.getName(), dataOf(node).toString(),
                    "" + clientPorts[node], "" + peerPorts[node]));
            for (int other = 1; other < nodes; other++) {
                command.add("" + peerPorts[(node + other) % nodes]);
            }
            startNode(node, command);
        }
        try (SocketChannel channel = Floor.connect(leaderOf(0))) {
            channel.write(request);
            channel.read(ByteBuffer.allocate(ProduceFrames.RESPONSE_BYTES));
        }
        return System.nanoTime() - startNanos;
    }

    @Override
    String createTopic() throws Exception {
        deleteTopic(TOPIC);
        return TOPIC;
    }

    @Override
    void deleteTopic(String topic) throws Exception {
        for (int node = 0; node < nodes; node++) {
            for (Path segment : segmentsOf(node, topic)) {
                FileChannel.open(segment, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING).close();
            }
        }
    }
}
