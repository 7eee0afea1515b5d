package io.barnabas.broker.access;

import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.AddRaftVoterResponse;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.AlterPartitionReassignmentsResponse;
import io.barnabas.protocol.message.AlterReplicaLogDirsResponse;
import io.barnabas.protocol.message.AlterShareGroupOffsetsResponse;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreateDelegationTokenResponse;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.CreatePartitionsResponse;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteGroupsResponse;
import io.barnabas.protocol.message.DeleteRecordsResponse;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsResponse;
import io.barnabas.protocol.message.DeleteTopicsResponse;
import io.barnabas.protocol.message.ElectLeadersResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.OffsetCommitResponse;
import io.barnabas.protocol.message.OffsetDeleteResponse;
import io.barnabas.protocol.message.RemoveRaftVoterResponse;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import io.barnabas.protocol.message.UnregisterControllerResponse;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import io.barnabas.protocol.message.UpdateFeaturesResponse;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The error codes in the response to a change, by resource. */
final class ChangeResults {
  private final Map<String, Set<Short>> byResource = new HashMap<>();

  /** The codes of the results that name no resource. */
  private final Set<Short> others = new HashSet<>();

  private ChangeResults() {}

  static String resource(ResourceType type, String name) {
    return type + " " + name;
  }

  static String mirrorLink(String name) {
    return "mirror " + name;
  }

  static boolean isDryRun(Message request) {
    return switch (request) {
      case CreateTopicsRequest it -> it.validateOnly();
      case CreatePartitionsRequest it -> it.validateOnly();
      case AlterConfigsRequest it -> it.validateOnly();
      case IncrementalAlterConfigsRequest it -> it.validateOnly();
      case AlterClientQuotasRequest it -> it.validateOnly();
      case UpdateFeaturesRequest it -> it.validateOnly();
      default -> false;
    };
  }

  static ChangeResults of(Message response) {
    ChangeResults all = new ChangeResults();
    switch (response) {
      case CreateTopicsResponse it ->
          it.topics().forEach(t -> all.add(TOPIC, t.name(), t.errorCode()));
      case DeleteTopicsResponse it ->
          it.responses().forEach(t -> all.add(TOPIC, t.name(), t.errorCode()));
      case CreatePartitionsResponse it ->
          it.results().forEach(t -> all.add(TOPIC, t.name(), t.errorCode()));
      case DeleteRecordsResponse it ->
          it.topics()
              .forEach(t -> t.partitions().forEach(p -> all.add(TOPIC, t.name(), p.errorCode())));
      case DeleteGroupsResponse it ->
          it.results().forEach(g -> all.add(GROUP, g.groupId(), g.errorCode()));
      case AlterConfigsResponse it ->
          it.responses()
              .forEach(r -> all.addConfig(r.resourceType(), r.resourceName(), r.errorCode()));
      case IncrementalAlterConfigsResponse it ->
          it.responses()
              .forEach(r -> all.addConfig(r.resourceType(), r.resourceName(), r.errorCode()));
      default -> codesIn(response).forEach(all.others::add);
    }
    return all;
  }

  /** For the APIs that change a single resource. An API that is missing here is inconclusive. */
  private static Stream<Short> codesIn(Message response) {
    return switch (response) {
      case CreateAclsResponse it -> it.results().stream().map(r -> r.errorCode());
      case DeleteAclsResponse it ->
          it.filterResults().stream()
              .flatMap(
                  f -> orElse(f.errorCode(), f.matchingAcls().stream().map(a -> a.errorCode())));
      case AlterClientQuotasResponse it -> it.entries().stream().map(e -> e.errorCode());
      case AlterUserScramCredentialsResponse it -> it.results().stream().map(r -> r.errorCode());
      case AlterReplicaLogDirsResponse it ->
          it.results().stream().flatMap(t -> t.partitions().stream()).map(p -> p.errorCode());
      case ElectLeadersResponse it ->
          orElse(
              it.errorCode(),
              it.replicaElectionResults().stream()
                  .flatMap(t -> t.partitionResult().stream())
                  .map(p -> p.errorCode()));
      case AlterPartitionReassignmentsResponse it ->
          orElse(
              it.errorCode(),
              it.responses().stream()
                  .flatMap(t -> t.partitions().stream())
                  .map(p -> p.errorCode()));
      case OffsetDeleteResponse it ->
          orElse(
              it.errorCode(),
              it.topics().stream().flatMap(t -> t.partitions().stream()).map(p -> p.errorCode()));
      case OffsetCommitResponse it ->
          it.topics().stream().flatMap(t -> t.partitions().stream()).map(p -> p.errorCode());
      case AlterShareGroupOffsetsResponse it ->
          orElse(
              it.errorCode(),
              it.responses().stream()
                  .flatMap(t -> t.partitions().stream())
                  .map(p -> p.errorCode()));
      case DeleteShareGroupOffsetsResponse it ->
          orElse(it.errorCode(), it.responses().stream().map(t -> t.errorCode()));
      case UpdateFeaturesResponse it ->
          it.results().isEmpty()
              ? Stream.of(it.errorCode())
              : orElse(it.errorCode(), it.results().stream().map(r -> r.errorCode()));
      case CreateDelegationTokenResponse it -> Stream.of(it.errorCode());
      case UnregisterBrokerResponse it -> Stream.of(it.errorCode());
      case UnregisterControllerResponse it -> Stream.of(it.errorCode());
      case AddRaftVoterResponse it -> Stream.of(it.errorCode());
      case RemoveRaftVoterResponse it -> Stream.of(it.errorCode());
      default -> Stream.of(ErrorCode.UNKNOWN_SERVER_ERROR.code());
    };
  }

  /** An error of the whole replaces the codes of its parts. */
  private static Stream<Short> orElse(short code, Stream<Short> parts) {
    return code == ErrorCode.NONE.code() ? parts : Stream.of(code);
  }

  private void addConfig(byte type, String name, short code) {
    add(configResource(type, name), code);
    if (type == MirrorWire.RESOURCE_TYPE) {
      add(mirrorLink(name), code);
    }
  }

  /** The resource whose ACLs protect the configs. */
  static String configResource(byte type, String name) {
    return switch (ConfigResource.Type.forId(type)) {
      case TOPIC -> resource(TOPIC, name);
      case GROUP -> resource(GROUP, name);
      case BROKER, BROKER_LOGGER, CLIENT_METRICS -> resource(CLUSTER, CLUSTER_NAME);
      case null -> resource(CLUSTER, CLUSTER_NAME);
    };
  }

  /** The result for a topic id may lack the topic's name. */
  private void add(ResourceType type, @Nullable String name, short code) {
    if (name == null || name.isEmpty()) {
      others.add(code);
    } else {
      add(resource(type, name), code);
    }
  }

  private void add(String resource, short code) {
    byResource.computeIfAbsent(resource, _ -> new HashSet<>()).add(code);
  }

  Set<Short> codesOf(String resource) {
    return byResource.getOrDefault(resource, others);
  }
}
