package io.barnabas.broker.request;

import io.barnabas.config.acl.Requester;
import io.barnabas.protocol.ApiKey;

/**
 * A request's header, and who sent it.
 *
 * @param clientId empty when the client sent none
 * @param requester who the connection's client was known as when the request arrived
 */
public record RequestInfo(
    ApiKey apiKey, short version, int correlationId, String clientId, Requester requester) {}
