package dev.seedlog.wire;

import java.util.List;

/**
 * Accesses the topics and partitions of a response, whatever its definition calls them. Generated responses with one
 * list of topics return theirs from {@code topicAccessors()}.
 *
 * @param <A> the response's type
 * @param <T> a topic in the response
 * @param <P> a partition in the response
 */
public interface ResponseTopics<A, T, P> {

    /** The topics of a response, in its order. */
    List<T> topics(A response);

    /** A response with these topics, and defaults in all other fields. */
    A response(List<T> topics);

    /** The partitions of a topic, in the order of the response. */
    List<P> partitions(T topic);

    /** A copy of a topic with other partitions. */
    T withPartitions(T topic, List<P> partitions);
}
