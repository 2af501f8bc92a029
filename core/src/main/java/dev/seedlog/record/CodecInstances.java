package dev.seedlog.record;

import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.XXHashFactory;

/** Selects the compression codec implementations. A codec's library is loaded when the codec is first used. */
public final class CodecInstances {

    private final boolean pureJava;

    private CodecInstances(boolean pureJava) {
        this.pureJava = pureJava;
    }

    /** Implementations that return the same bytes on every host, for simulated runs. */
    public static CodecInstances pureJava() {
        return new CodecInstances(true);
    }

    /** The fastest implementations on this host. */
    public static CodecInstances fastest() {
        return new CodecInstances(false);
    }

    LZ4Factory lz4() {
        return pureJava ? LZ4Factory.safeInstance() : LZ4Factory.fastestInstance();
    }

    XXHashFactory xxHash() {
        return pureJava ? XXHashFactory.safeInstance() : XXHashFactory.fastestInstance();
    }
}
