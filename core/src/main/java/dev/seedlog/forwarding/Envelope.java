package dev.seedlog.forwarding;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.HostPort;
import dev.seedlog.request.ClientInfo;
import dev.seedlog.request.Principal;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.WireFormatException;
import dev.seedlog.wire.WireMessage;
import dev.seedlog.wire.WireReader;
import dev.seedlog.wire.WireWriter;
import dev.seedlog.wire.message.DefaultPrincipalData;
import dev.seedlog.wire.message.EnvelopeRequest;
import dev.seedlog.wire.message.RequestHeader;
import dev.seedlog.wire.message.ResponseHeader;
import java.util.function.Consumer;
import org.agrona.ExpandableArrayBuffer;

/** Encodes a client's request for the controller, together with the client's identity (Envelope version 0, KIP-590). */
public final class Envelope {

    private static final short PRINCIPAL_VERSION = 0;

    private Envelope() {
    }

    /** Encodes a request of a client. */
    static EnvelopeRequest of(RequestContext client, Api api, short version, WireMessage request) {
        Principal principal = client.client().requirePrincipal();
        return EnvelopeRequest.builder()
                .requestData(encode(out -> {
                    RequestHeader.builder().requestApiKey(api.id()).requestApiVersion(version)
                            .correlationId(client.correlationId()).clientId(client.clientId()).build()
                            .write(out, api.requestHeaderVersion(version));
                    request.write(out, version);
                }))
                .requestPrincipal(encode(out -> {
                    out.writeInt16(PRINCIPAL_VERSION);
                    DefaultPrincipalData.builder().type(principal.type()).name(principal.name())
                            .tokenAuthenticated(principal.hasDelegationToken()).build()
                            .write(out, PRINCIPAL_VERSION);
                }))
                .clientHostAddress(BufferSlice.of(HostBytes.of(client.client().address().host()))).build();
    }

    /** Encodes the response to a request. */
    public static BufferSlice encode(RequestHeader request, Api api, WireMessage response) {
        short version = request.requestApiVersion();
        return encode(out -> {
            ResponseHeader.builder().correlationId(request.correlationId()).build()
                    .write(out, api.responseHeaderVersion(version));
            response.write(out, version);
        });
    }

    /** Positions a reader at the body of an encoded response. */
    static WireReader bodyOf(BufferSlice response, Api api, short version) {
        WireReader body = new WireReader().wrap(response);
        ResponseHeader.read(body, api.responseHeaderVersion(version));
        return body;
    }

    /**
     * The client of an encoded request.
     *
     * @param sender the node that sent the envelope
     * @throws WireFormatException if its principal or address is malformed
     */
    public static ClientInfo clientOf(EnvelopeRequest envelope, ClientInfo sender) {
        WireReader in = new WireReader().wrap(envelope.requestPrincipal() == null ? BufferSlice.EMPTY
                : envelope.requestPrincipal());
        short version = in.readInt16("DefaultPrincipalData.version");
        DefaultPrincipalData principal = DefaultPrincipalData.read(in, version);
        String host = HostBytes.toText(envelope.clientHostAddress().toByteArray());
        if (host == null) {
            throw in.malformed("EnvelopeRequest.clientHostAddress", "it is not a valid address");
        }
        return new ClientInfo(new Principal(principal.type(), principal.name(), principal.tokenAuthenticated()),
                new HostPort(host, 0), sender.listenerName(), null, sender.requirePrincipal(), false);
    }

    private static BufferSlice encode(Consumer<WireWriter> content) {
        ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        WireWriter out = new WireWriter().wrap(buffer, 0);
        content.accept(out);
        return new BufferSlice(buffer, 0, out.bufferedBytes());
    }
}
