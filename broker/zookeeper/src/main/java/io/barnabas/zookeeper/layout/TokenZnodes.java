package io.barnabas.zookeeper.layout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.config.token.DelegationToken;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.DelegationTokenRecord;
import java.util.Map;
import java.util.function.Consumer;

/** Reads and writes delegation tokens: a znode for each. */
final class TokenZnodes {
  static final String TOKENS = "/delegation_token/tokens";

  private static final String REQUESTER = "tokenRequester";

  private TokenZnodes() {}

  static void read(Mirror mirror, Consumer<Message> sink) {
    for (String id : mirror.children(TOKENS)) {
      Json token = mirror.json(TOKENS + "/" + id);
      sink.accept(
          new DelegationTokenRecord()
              .tokenId(id)
              .owner(token.value("owner", EntityName::decode))
              .requester(
                  token.value(token.has(REQUESTER) ? REQUESTER : "owner", EntityName::decode))
              .renewers(
                  token.at("renewers").elements().stream()
                      .map(it -> EntityName.decode(it.node().asText()))
                      .toList())
              .issueTimestamp(token.value("issueTimestamp", Long::valueOf))
              .maxTimestamp(token.value("maxTimestamp", Long::valueOf))
              .expirationTimestamp(token.value("expiryTimestamp", Long::valueOf)));
    }
  }

  static void write(Mirror mirror, ClusterImage before, ClusterImage after, Edits edits) {
    if (before.tokens().equals(after.tokens())) {
      return;
    }
    Map<String, DelegationToken> tokens = after.tokens();
    mirror.children(TOKENS).stream()
        .filter(id -> !tokens.containsKey(id))
        .forEach(id -> edits.delete(TOKENS + "/" + id));
    tokens.forEach(
        (id, token) -> mirror.putIfOther(TOKENS + "/" + id, text(token.toRecord()), edits));
  }

  /** Kafka before 3.3 reads only version 1, which has no tokens made for others (KIP-373). */
  private static String text(DelegationTokenRecord token) {
    ObjectNode json =
        token.requester().equals(token.owner())
            ? Json.ofVersion(1)
            : Json.ofVersion(3).put(REQUESTER, EntityName.encode(token.requester()));
    return json.put("tokenId", token.tokenId())
        .put("owner", EntityName.encode(token.owner()))
        .putPOJO("renewers", token.renewers().stream().map(EntityName::encode).toList())
        .put("issueTimestamp", token.issueTimestamp())
        .put("maxTimestamp", token.maxTimestamp())
        .put("expiryTimestamp", token.expirationTimestamp())
        .toString();
  }
}
