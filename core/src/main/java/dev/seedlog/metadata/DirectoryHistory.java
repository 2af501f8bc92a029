package dev.seedlog.metadata;

import dev.seedlog.base.Uuid;
import dev.seedlog.wire.extension.DirectoryHistoryField;
import dev.seedlog.wire.message.BrokerRegistrationRequest;
import java.util.List;

/**
 * The most recent broker incarnations that used a log directory. If the currently registered incarnation is not among
 * them, the directory was restored from an older backup. A broker sends this history to the controller in a tagged
 * field of its registration, which Kafka ignores. The broker cannot detect the restore by itself, because its copy of
 * the metadata log may be just as old.
 *
 * @param directory the directory's id
 * @param incarnations the incarnation ids of the processes; empty if they are not known
 */
public record DirectoryHistory(Uuid directory, List<Uuid> incarnations) {

    /** Copies the list. */
    public DirectoryHistory {
        incarnations = List.copyOf(incarnations);
    }

    /** Whether the directory is from before a registration that it was part of. Kafka leaves no history. */
    public boolean isOlderThan(BrokerImage registered) {
        return registered.isSeedlog() && registered.logDirs().contains(directory) && !incarnations.isEmpty()
                && !incarnations.contains(registered.incarnationId());
    }

    /** The histories in a registration. */
    public static List<DirectoryHistory> in(BrokerRegistrationRequest request) {
        DirectoryHistoryField field = DirectoryHistoryField.in(request);
        return field == null ? List.of()
                : field.directories().stream().map(each -> new DirectoryHistory(each.id(), each.incarnations()))
                        .toList();
    }

    /** The tagged field with the histories of a broker's directories. */
    public static DirectoryHistoryField toField(List<DirectoryHistory> histories) {
        return new DirectoryHistoryField(histories.stream()
                .map(each -> new DirectoryHistoryField.Entry(each.directory, each.incarnations)).toList());
    }
}
