package dev.seedlog.node.shard;

import dev.seedlog.server.admission.ConnectionAdmission;
import dev.seedlog.server.shard.ShardMailbox;
import java.util.function.Consumer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Lets a worker shard (event loop) ask the node's control loop whether to accept a client connection. Connection limits
 * apply to the entire node, so the control loop enforces them for all shards.
 */
final class WorkerAdmission implements ConnectionAdmission {

    private final ShardMailbox mailbox;
    private final Long2ObjectHashMap<Consumer<Decision>> asked = new Long2ObjectHashMap<>();
    private long lastNumber;

    WorkerAdmission(ShardMailbox mailbox) {
        this.mailbox = mailbox;
    }

    @Override
    public Decision ask(String listener, String address, Consumer<Decision> later) {
        asked.put(++lastNumber, later);
        mailbox.send(mailbox.controlLoop(), new ShardControlMessage.Arrived(lastNumber, listener, address));
        return Decision.LATER;
    }

    @Override
    public void left(String listener, String address) {
        mailbox.send(mailbox.controlLoop(), new ShardControlMessage.Left(listener, address));
    }

    /** Handles the control loop's decision on a pending connection. */
    void onMail(ShardControlMessage.Admitted mail) {
        asked.remove(mail.number()).accept(mail.decision());
    }
}
