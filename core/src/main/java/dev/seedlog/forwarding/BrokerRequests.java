package dev.seedlog.forwarding;

import dev.seedlog.machine.Reply;
import dev.seedlog.request.RequestReader;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireMessage;

/** Sends requests to brokers, including the local broker, through their inter-broker listeners. */
public interface BrokerRequests {

    /**
     * Sends a request once. The reply may be called before this method returns.
     *
     * @param maxVersion the version of request and response, unless the broker has only lower ones
     * @param responses reads the response
     * @param timeoutMs the time limit for the response
     * @param reply receives the response; BROKER_NOT_AVAILABLE if the broker's address is unknown; NETWORK_EXCEPTION
     *     without a response, so that the request may have been executed
     */
    <A extends WireMessage> void send(int brokerId, Api api, short maxVersion, WireMessage request,
            RequestReader<A> responses, long timeoutMs, Reply<A> reply);
}
