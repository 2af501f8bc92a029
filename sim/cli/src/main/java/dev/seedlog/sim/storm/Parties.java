package dev.seedlog.sim.storm;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Numbers the sources of proxied connections (parties), so that faults can target them. Each node is a party, numbered
 * from 1, and the clients are split into two more parties. The proxy identifies a node by the client id in its first
 * request.
 *
 * @param nodes the number of nodes
 */
record Parties(int nodes) {

    /** All parties. */
    static final int ALL = -1;
    /** One half of the clients. */
    static final int SOME_CLIENTS = 0;

    private static final int NAME_AT = 12;
    private static final Pattern NODE = Pattern.compile("(?:raft-client|node|broker)-(\\d{1,3})(?:-.*)?");

    /** The other half of the clients. */
    int otherClients() {
        return nodes + 1;
    }

    /** The number of parties, which are numbered from 0. */
    int count() {
        return nodes + 2;
    }

    boolean isNode(int party) {
        return party >= 1 && party <= nodes;
    }

    /** The party whose connection starts with these bytes, from the client id in the request header. */
    int of(ByteBuffer sent) {
        int lengthBytes = sent.limit() < NAME_AT + Short.BYTES ? 0 : sent.getShort(NAME_AT);
        if (lengthBytes <= 0 || sent.limit() < NAME_AT + Short.BYTES + lengthBytes) {
            return SOME_CLIENTS;
        }
        byte[] name = new byte[lengthBytes];
        sent.get(NAME_AT + Short.BYTES, name);
        return of(new String(name, StandardCharsets.UTF_8));
    }

    private int of(String name) {
        Matcher matcher = NODE.matcher(name);
        int number = matcher.matches() ? Integer.parseInt(matcher.group(1)) : ALL;
        if (isNode(number)) {
            return number;
        }
        return (name.hashCode() & 1) == 0 ? SOME_CLIENTS : otherClients();
    }
}
