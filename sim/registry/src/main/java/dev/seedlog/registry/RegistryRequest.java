package dev.seedlog.registry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.seedlog.registry.RegistryException.Code;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An HTTP request to the registry.
 *
 * @param path the decoded path segments. A subject name may contain an encoded slash
 */
record RegistryRequest(String method, List<String> path, Map<String, String> query, String body) {

    private static final int MAX_SUBJECT_LENGTH = 1_000;

    static RegistryRequest of(String method, URI uri, String body) {
        List<String> path = Stream.of(uri.getRawPath().split("/")).filter(segment -> !segment.isEmpty())
                .map(segment -> decode(segment.replace("+", "%2B"))).toList();
        Map<String, String> query = new HashMap<>();
        for (String parameter : String.valueOf(uri.getRawQuery()).split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            query.put(parts[0], parts.length == 2 ? decode(parts[1]) : "");
        }
        return new RegistryRequest(method, path, query, body);
    }

    private static String decode(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    /** Whether the request matches a route such as {@code GET /subjects/{}/versions}. */
    boolean matches(String route) {
        String[] parts = route.split(" ?/");
        if (!parts[0].equals(method) || parts.length != path.size() + 1) {
            return false;
        }
        for (int i = 0; i < path.size(); i++) {
            if (!parts[i + 1].equals("{}") && !parts[i + 1].equals(path.get(i))) {
                return false;
            }
        }
        return true;
    }

    boolean flag(String name) {
        return Boolean.parseBoolean(query.get(name));
    }

    /** The subject name in a path segment. */
    String subjectAt(int index) {
        String subject = path.get(index);
        if (subject.length() > MAX_SUBJECT_LENGTH || subject.chars().anyMatch(Character::isISOControl)) {
            throw new RegistryException(Code.INVALID_SUBJECT,
                    "A subject name can have at most " + MAX_SUBJECT_LENGTH + " characters, and no control characters");
        }
        return subject;
    }

    /** The version number in a path segment, or {@link Subjects#LATEST}. */
    int versionAt(int index) {
        String text = path.get(index);
        if (text.equals("latest") || text.equals("-1")) {
            return Subjects.LATEST;
        } else if (!text.matches("[1-9]\\d{0,8}")) {
            throw new RegistryException(Code.INVALID_VERSION,
                    "The version '" + text + "' is invalid. Use a positive integer or \"latest\"");
        }
        return Integer.parseInt(text);
    }

    /** The schema id in a path segment. */
    int idAt(int index) {
        try {
            return Integer.parseInt(path.get(index));
        } catch (NumberFormatException e) {
            throw new RegistryException(Code.SCHEMA_NOT_FOUND, "Schema " + path.get(index) + " not found");
        }
    }

    /** Parses the body. */
    JsonNode json() {
        try {
            return Json.parse(body);
        } catch (IllegalArgumentException e) {
            throw new RegistryException(Code.BAD_REQUEST, "The request is not valid JSON: " + e.getMessage());
        }
    }
}
