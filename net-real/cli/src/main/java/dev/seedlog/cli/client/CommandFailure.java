package dev.seedlog.cli.client;

import dev.seedlog.cli.ExitStatus;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Locale;

/** Thrown to abort a command. The error messages are printed to standard error. */
public final class CommandFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The failure category, which determines the exit status. */
    public enum Kind {
        /** The command has checked the cluster, and found a problem. */
        UNHEALTHY(ExitStatus.VIOLATION),
        /** The command line, the client's properties or the input is invalid. */
        USAGE(ExitStatus.USAGE),
        /** No broker could be reached, or a response did not arrive in time. */
        UNAVAILABLE(ExitStatus.NO_PROGRESS),
        /** The cluster rejected the request, authentication failed, or the output could not be written. */
        FAILED(ExitStatus.FAILURE),
        /** Ctrl-C or SIGTERM. */
        INTERRUPTED(ExitStatus.INTERRUPTED),
        /** The reader of standard output has ended, as {@code head} does. */
        PIPE_CLOSED(ExitStatus.PIPE_CLOSED);

        private final int exitStatus;

        Kind(int exitStatus) {
            this.exitStatus = exitStatus;
        }
    }

    private final Kind kind;
    private final transient List<String> sentences;

    /** A failure with a sentence that begins in lower case and has no full stop. */
    public CommandFailure(Kind kind, String sentence) {
        this(kind, List.of(sentence));
    }

    /** A failure with a sentence for each object that failed. */
    public CommandFailure(Kind kind, List<String> sentences) {
        super(String.join("; ", sentences));
        this.kind = kind;
        this.sentences = List.copyOf(sentences);
    }

    /** The command line, the client's properties or the input is invalid. */
    public static CommandFailure usage(String sentence) {
        return new CommandFailure(Kind.USAGE, sentence);
    }

    /** The cluster rejected the request, or does not have the object. */
    public static CommandFailure failed(String sentence) {
        return new CommandFailure(Kind.FAILED, sentence);
    }

    /** Standard output is closed or full. A closed pipe has no sentence, because its reader wants no more. */
    public static CommandFailure ofOutput(IOException cause) {
        // Java has no error code for EPIPE.
        return String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT).contains("broken pipe")
                ? new CommandFailure(Kind.PIPE_CLOSED, List.of()) : ofRequiredOutput(cause);
    }

    /** Standard output is closed or full, and the command leaves work undone because of it. */
    public static CommandFailure ofRequiredOutput(IOException cause) {
        return failed("cannot write to standard output: " + cause.getMessage());
    }

    /** Why a file cannot be used. The message of some exceptions has only the file's name. */
    public static String reason(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no such file";
        }
        if (cause instanceof FileAlreadyExistsException) {
            return "the file exists";
        }
        return cause instanceof AccessDeniedException ? "permission denied" : String.valueOf(cause.getMessage());
    }

    /** Throws the sentences of all failures with the kind of the first one, unless there are none. */
    public static void throwAll(List<CommandFailure> failures) {
        if (!failures.isEmpty()) {
            throw new CommandFailure(failures.get(0).kind,
                    failures.stream().flatMap(failure -> failure.sentences.stream()).toList());
        }
    }

    public Kind kind() {
        return kind;
    }

    int exitStatus() {
        return kind.exitStatus;
    }

    List<String> sentences() {
        return sentences;
    }
}
