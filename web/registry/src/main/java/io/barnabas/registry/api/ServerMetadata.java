package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.observability.BuildInfo;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.StoredJson;

/** The routes under {@code /v1/metadata}. */
record ServerMetadata(Registry registry) {
  /** The default group id of a Confluent Schema Registry cluster. */
  private static final String REGISTRY_CLUSTER = "schema-registry";

  Response id() {
    ObjectNode json = StoredJson.object().put("id", "");
    ObjectNode scope = json.putObject("scope");
    scope.putArray("path");
    scope
        .putObject("clusters")
        .put("kafka-cluster", registry.clusterId())
        .put("schema-registry-cluster", REGISTRY_CLUSTER);
    return Response.json(json);
  }

  Response version() {
    BuildInfo build = BuildInfo.CURRENT;
    return Response.json(
        StoredJson.object().put("version", build.version()).put("commitId", build.commit()));
  }
}
