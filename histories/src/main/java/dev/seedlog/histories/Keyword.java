package dev.seedlog.histories;

/**
 * An EDN keyword, which is written with a leading colon.
 *
 * @param name the name without the colon
 */
public record Keyword(String name) {

    @Override
    public String toString() {
        return ":" + name;
    }
}
