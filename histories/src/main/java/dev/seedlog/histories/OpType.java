package dev.seedlog.histories;

import org.jspecify.annotations.Nullable;

/** Whether a history entry is an invocation or a completion and, for a completion, the outcome. */
public enum OpType {
    /** The operation starts. The next entry of the same client process completes it. */
    INVOKE("invoke"),
    /** The operation took effect between its invocation and this entry. */
    OK("ok"),
    /** The operation certainly had no effect, and will have none. */
    FAIL("fail"),
    /** The outcome is unknown: the operation may still take effect. The process invokes no more operations. */
    INFO("info");

    private final String word;

    OpType(String word) {
        this.word = word;
    }

    /** The name in the file, without the colon. */
    public String word() {
        return word;
    }

    /** The type with this name. */
    public static @Nullable OpType ofWord(String word) {
        for (OpType type : values()) {
            if (type.word.equals(word)) {
                return type;
            }
        }
        return null;
    }
}
