package io.barnabas.plugin;

import io.barnabas.config.acl.Requester;
import io.barnabas.protocol.ApiKey;

/** A request's sender and header, as passed to plugins. */
public record Asker(
    Requester requester,
    int port,
    ApiKey api,
    short version,
    int correlationId,
    String clientId,
    String software,
    String softwareVersion) {
  /** Creates the context for an authorization check that does not come from a Kafka request. */
  public static Asker of(Requester requester, ApiKey api, String clientId) {
    return new Asker(requester, 0, api, api.highestVersion(), 0, clientId, "", "");
  }
}
