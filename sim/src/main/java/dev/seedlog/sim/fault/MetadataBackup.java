package dev.seedlog.sim.fault;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskFile;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.node.ToolShard;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import java.util.Map;

/** A node's metadata log and its {@code meta.properties}, as they were at some time. */
public final class MetadataBackup {

    private final Map<String, byte[]> files;
    private final long endOffset;

    MetadataBackup(Map<String, byte[]> files, long endOffset) {
        this.files = files;
        this.endOffset = endOffset;
    }

    /** The end offset of the log. */
    public long endOffset() {
        return endOffset;
    }

    /** Writes the files into a directory of a machine whose process is stopped. */
    public void copyTo(SimWorld world, SimNode machine, String target) {
        machine.start(1, (env, control) -> new ToolShard(() -> {
            env.disk().createDirectories(target + "/" + MetadataFiles.PARTITION);
            files.forEach((name, content) -> {
                DiskFile file = SmallFiles.recreate(env.disk(), target + "/" + name);
                if (content.length > 0) {
                    file.write(0, new BufferSlice[] {BufferSlice.of(content)}, 1);
                }
                file.close();
            });
            control.stopped();
        }));
        world.runUntil(() -> !machine.running(), Nanos.ofSeconds(1));
    }
}
