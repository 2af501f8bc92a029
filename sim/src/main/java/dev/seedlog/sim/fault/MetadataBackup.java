package dev.seedlog.sim.fault;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskFile;
import dev.seedlog.log.file.SmallFiles;
import dev.seedlog.node.tool.ToolShard;
import dev.seedlog.simworld.SimNode;
import dev.seedlog.simworld.SimWorld;
import dev.seedlog.simworld.disk.SimDisk;
import java.util.Map;

/** A point-in-time backup of a node's metadata log and {@code meta.properties}. */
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

    /** Writes the files durably into a directory, without advancing the simulation. */
    void writeTo(SimDisk disk, String target) {
        disk.provide(target + "/" + MetadataFiles.PARTITION);
        files.forEach((name, content) -> {
            disk.touch(target + "/" + name);
            disk.overwrite(target + "/" + name, content);
        });
    }

    /** Writes the files into a directory on a host whose process is stopped. */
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
