package dev.seedlog.real.network;

import dev.seedlog.real.disk.RealFileRegion;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Writes a connection's output to its socket, either as plaintext or encrypted. */
interface SocketOutput {

    /**
     * Sends bytes.
     *
     * @return the number of bytes taken; less than given only if the socket is full
     * @throws IOException if the connection failed
     */
    int write(ByteBuffer[] views, int count) throws IOException;

    /**
     * Sends a part of a file region.
     *
     * @return the number of bytes taken, which may be 0
     * @throws IOException if the connection failed
     * @throws RegionFailure if the region failed
     */
    int transfer(RealFileRegion region, int from, int lengthBytes) throws IOException, RegionFailure;

    /**
     * Sends bytes that were taken before.
     *
     * @return false if some are left because the socket is full
     * @throws IOException if the connection failed
     */
    boolean flush() throws IOException;
}
