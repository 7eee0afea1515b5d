package io.barnabas.plugin;

import io.barnabas.metadata.acl.Requester;
import io.barnabas.protocol.ApiKey;

/** Who sent a request, and its header, as plugins are told. */
public record Asker(
    Requester requester,
    int port,
    ApiKey api,
    short version,
    int correlationId,
    String clientId,
    String software,
    String softwareVersion) {
  /** For a question that comes with no request of Kafka's protocol. */
  public static Asker of(Requester requester, ApiKey api, String clientId) {
    return new Asker(requester, 0, api, api.highestVersion(), 0, clientId, "", "");
  }
}
