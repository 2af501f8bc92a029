package dev.seedlog.log.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Seedlog's own sidecar files, other than empty marker files, and their common envelope:
 *
 * <pre>
 * .seedlog_directory_epoch 1    the file's name and format version
 * 42                            the body: any bytes
 * crc32c 1a2b3c4d               the checksum of all preceding bytes
 * </pre>
 *
 * <p>The checksum is verified first, so that a corrupt version is never mistaken for a later format. The embedded name
 * detects a write that was meant for another sidecar file. Later versions may change the body, but not the envelope.
 */
public enum SidecarFile {
    DURABILITY(LogFileNames.DURABILITY, 1),
    DIRECTORY_EPOCH(LogFileNames.DIRECTORY_EPOCH, 1),
    INVENTORY(LogFileNames.INVENTORY, 1),
    COMMITTED_OFFSET(LogFileNames.COMMITTED_OFFSET, 1),
    METADATA_REPAIR(LogFileNames.METADATA_REPAIR, 1);

    private static final int TRAILER_BYTES = trailer(new byte[0], 0).length;

    private final String fileName;
    private final int version;

    SidecarFile(String fileName, int version) {
        this.fileName = fileName;
        this.version = version;
    }

    public String fileName() {
        return fileName;
    }

    /** Returns the file contents for a body. */
    public byte[] encode(byte[] body) {
        byte[] header = (fileName + " " + version + "\n").getBytes(ISO_8859_1);
        ByteBuffer file = ByteBuffer.allocate(header.length + body.length + TRAILER_BYTES).put(header).put(body);
        return file.put(trailer(file.array(), file.position())).array();
    }

    /** Returns the file contents for a text body, which should end with a line break. */
    public byte[] encodeText(String body) {
        return encode(body.getBytes(ISO_8859_1));
    }

    /**
     * Verifies the file contents and returns the body.
     *
     * @throws CorruptFileException if the checksum is wrong, or the contents belong to another kind of file
     * @throws UnsupportedFormatException if the file is intact but has an unknown version
     */
    public byte[] decode(String path, byte[] bytes) {
        return decodeText(path, bytes).getBytes(ISO_8859_1);
    }

    /** Like {@link #decode}, but returns the body as text, with one character per byte. */
    public String decodeText(String path, byte[] bytes) {
        int end = bytes.length - TRAILER_BYTES;
        if (end < 0 || !Arrays.equals(trailer(bytes, end), Arrays.copyOfRange(bytes, end, bytes.length))) {
            throw new CorruptFileException(path, "its checksum is wrong or missing");
        }
        String text = new String(bytes, 0, end, ISO_8859_1);
        int headerEnd = text.indexOf('\n');
        if (headerEnd < 0 || !text.startsWith(fileName + " ")) {
            throw new CorruptFileException(path, "it has the contents of another file");
        }
        String found = text.substring(fileName.length() + 1, headerEnd);
        if (!found.equals(String.valueOf(version))) {
            throw new UnsupportedFormatException(path + " has format version " + found + ", but this release reads"
                    + " version " + version + ". Use the Seedlog release that wrote the file");
        }
        return text.substring(headerEnd + 1);
    }

    private static byte[] trailer(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return ("crc32c " + HexFormat.of().toHexDigits((int) crc.getValue()) + "\n").getBytes(ISO_8859_1);
    }
}
