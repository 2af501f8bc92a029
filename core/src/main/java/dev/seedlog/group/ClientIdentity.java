package dev.seedlog.group;

/**
 * The client id and host of a group member, as reported by DescribeGroups.
 *
 * @param id the client id, or an empty string
 * @param host the address with a leading slash, as Kafka's tools show it
 */
public record ClientIdentity(String id, String host) {
}
