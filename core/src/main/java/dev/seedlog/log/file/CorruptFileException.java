package dev.seedlog.log.file;

/** Thrown when a file's contents are invalid. The message includes the file's path. */
public final class CorruptFileException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String path;
    private final String problem;

    /** An error in a file; the message has its path and the reason. */
    public CorruptFileException(String path, String problem) {
        super(path + " is corrupt: " + problem);
        this.path = path;
        this.problem = problem;
    }

    /** The file. */
    public String path() {
        return path;
    }

    /** The reason, without the path. */
    public String problem() {
        return problem;
    }
}
