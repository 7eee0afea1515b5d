package io.barnabas.broker.access;

import static java.util.stream.Collectors.joining;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.message.AddRaftVoterRequest;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest;
import io.barnabas.protocol.message.AlterPartitionReassignmentsRequest.ReassignableTopic;
import io.barnabas.protocol.message.AlterShareGroupOffsetsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.CreateAclsRequest.AclCreation;
import io.barnabas.protocol.message.CreateAclsResponse;
import io.barnabas.protocol.message.CreatePartitionsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsResponse;
import io.barnabas.protocol.message.DeleteRecordsRequest;
import io.barnabas.protocol.message.DeleteShareGroupOffsetsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.OffsetCommitRequest;
import io.barnabas.protocol.message.OffsetDeleteRequest;
import io.barnabas.protocol.message.RemoveRaftVoterRequest;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UpdateFeaturesRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what a request changes, where the permission that it needs does not tell. Names settings,
 * and never their values.
 */
final class ChangeDetails {
  private static final List<Detail> NONE = List.of(Detail.of(""));
  private static final List<String> CONFIG_VERBS =
      List.of("set", "delete", "append to", "subtract from");

  /**
   * One line of the audit log.
   *
   * @param code its own outcome; empty where that of its resource counts
   * @param isRoutine whether a program repeats it all day
   */
  record Detail(String text, Optional<Short> code, boolean isRoutine) {
    static Detail of(String text) {
      return new Detail(text, Optional.empty(), false);
    }

    static Detail of(String text, Stream<Short> code) {
      return new Detail(text, code.findFirst(), false);
    }
  }

  private ChangeDetails() {}

  /**
   * @param response null if there was none
   * @param resource as {@link ChangeResults} names it
   */
  static List<Detail> of(Message request, @Nullable Message response, String resource) {
    return switch (request) {
      case AlterUserScramCredentialsRequest it -> passwords(it, response);
      case CreateAclsRequest it -> createdAcls(it, response);
      case DeleteAclsRequest _ when response instanceof DeleteAclsResponse it -> deletedAcls(it);
      case AlterClientQuotasRequest it -> quotas(it, response);
      case IncrementalAlterConfigsRequest it -> configs(it, resource);
      case AlterConfigsRequest it -> replacedConfigs(it, resource);
      // Kafka Streams deletes the records that it has read from these, twice a minute.
      case DeleteRecordsRequest _ when resource.endsWith("-repartition") ->
          List.of(new Detail("records", Optional.empty(), true));
      case DeleteRecordsRequest it ->
          ofTopic(
              it.topics(),
              t -> t.name(),
              resource,
              t ->
                  "the records of "
                      + joined(
                          t.partitions(),
                          p ->
                              "partition "
                                  + p.partitionIndex()
                                  + (p.offset() < 0 ? "" : " below offset " + p.offset())));
      case CreatePartitionsRequest it ->
          ofTopic(
              it.topics(), t -> t.name(), resource, t -> "grow to " + t.count() + " partitions");
      case AlterPartitionReassignmentsRequest it ->
          it.topics().stream().map(ChangeDetails::reassignment).toList();
      default -> List.of(Detail.of(summary(request)));
    };
  }

  private static <T> List<Detail> ofTopic(
      List<T> topics, Function<T, String> name, String resource, Function<T, String> text) {
    return topics.stream()
        .filter(it -> ChangeResults.resource(ResourceType.TOPIC, name.apply(it)).equals(resource))
        .findFirst()
        .map(it -> List.of(Detail.of(text.apply(it))))
        .orElse(NONE);
  }

  private static String summary(Message request) {
    return switch (request) {
      case OffsetCommitRequest it ->
          "in "
              + joined(
                  it.topics(),
                  t -> t.name().isEmpty() ? "the topic with id " + t.topicId() : t.name());
      case AlterShareGroupOffsetsRequest it -> "in " + joined(it.topics(), t -> t.topicName());
      case OffsetDeleteRequest it -> "the offsets in " + joined(it.topics(), t -> t.name());
      case DeleteShareGroupOffsetsRequest it ->
          "the offsets in " + joined(it.topics(), t -> t.topicName());
      case UnregisterBrokerRequest it -> "broker " + it.brokerId();
      case AddRaftVoterRequest it -> "node " + it.voterId();
      case RemoveRaftVoterRequest it -> "node " + it.voterId();
      case UpdateFeaturesRequest it ->
          joined(it.featureUpdates(), f -> f.feature() + "=" + f.maxVersionLevel());
      default -> "";
    };
  }

  private static <T> String joined(List<T> items, Function<T, String> text) {
    return items.stream().map(text).collect(joining(", "));
  }

  private static List<Detail> passwords(
      AlterUserScramCredentialsRequest request, @Nullable Message response) {
    return Stream.concat(
            request.deletions().stream()
                .map(it -> password("delete", it.name(), it.mechanism(), response)),
            request.upsertions().stream()
                .map(it -> password("set", it.name(), it.mechanism(), response)))
        .toList();
  }

  private static Detail password(
      String verb, String user, byte mechanism, @Nullable Message response) {
    String name = ScramMechanism.forId(mechanism).map(ScramMechanism::saslName).orElse("SCRAM");
    return Detail.of(
        "%s the %s password of %s".formatted(verb, name, user),
        response instanceof AlterUserScramCredentialsResponse it
            ? it.results().stream().filter(r -> r.user().equals(user)).map(r -> r.errorCode())
            : Stream.empty());
  }

  private static List<Detail> createdAcls(CreateAclsRequest request, @Nullable Message response) {
    var results =
        response instanceof CreateAclsResponse it
            ? it.results()
            : List.<CreateAclsResponse.AclCreationResult>of();
    return IntStream.range(0, request.creations().size())
        .mapToObj(
            at ->
                Detail.of(
                    "create " + acl(request.creations().get(at)),
                    at < results.size() ? Stream.of(results.get(at).errorCode()) : Stream.empty()))
        .toList();
  }

  /** The response names the ACLs that each filter has matched. */
  private static List<Detail> deletedAcls(DeleteAclsResponse response) {
    List<Detail> details = new ArrayList<>();
    for (var filter : response.filterResults()) {
      if (filter.errorCode() != ErrorCode.NONE.code()) {
        details.add(Detail.of("", Stream.of(filter.errorCode())));
      }
      for (var it : filter.matchingAcls()) {
        var acl =
            new AclCreation()
                .permissionType(it.permissionType())
                .principal(it.principal())
                .operation(it.operation())
                .resourceType(it.resourceType())
                .resourcePatternType(it.patternType())
                .resourceName(it.resourceName())
                .host(it.host());
        details.add(Detail.of("delete " + acl(acl), Stream.of(it.errorCode())));
      }
    }
    return details;
  }

  private static String acl(AclCreation acl) {
    return "ACL %s %s %s on %s %s %s from %s"
        .formatted(
            acl.permissionType() == Acl.ALLOW_ID ? "ALLOW" : "DENY",
            acl.principal(),
            Operation.forId(acl.operation()),
            ResourceType.forId(acl.resourceType()),
            acl.resourcePatternType() == ResourcePattern.PREFIXED_ID ? "PREFIXED" : "LITERAL",
            acl.resourceName(),
            acl.host());
  }

  private static List<Detail> quotas(AlterClientQuotasRequest request, @Nullable Message response) {
    List<Detail> details = new ArrayList<>();
    for (var entry : request.entries()) {
      String entity = entity(entry.entity(), e -> e.entityType(), e -> e.entityName());
      details.add(
          Detail.of(
              joined(entry.ops(), op -> (op.remove() ? "delete " : "set ") + op.key())
                  + " of "
                  + entity,
              response instanceof AlterClientQuotasResponse it
                  ? it.entries().stream()
                      .filter(
                          r ->
                              entity(r.entity(), e -> e.entityType(), e -> e.entityName())
                                  .equals(entity))
                      .map(r -> r.errorCode())
                  : Stream.empty()));
    }
    return details;
  }

  private static <T> String entity(
      List<T> parts, Function<T, String> type, Function<T, @Nullable String> name) {
    return parts.stream()
        .map(it -> type.apply(it) + " " + Objects.requireNonNullElse(name.apply(it), "<default>"))
        .sorted()
        .collect(joining(", "));
  }

  /** A mirror link's command has a line of its own. */
  private static List<Detail> configs(IncrementalAlterConfigsRequest request, String resource) {
    List<Detail> details = new ArrayList<>();
    for (var it : request.resources()) {
      if (ConfigResource.Type.forId(it.resourceType()) != null
          && ChangeResults.configResource(it.resourceType(), it.resourceName()).equals(resource)) {
        String text = joined(it.configs(), c -> verbOf(c.configOperation()) + " " + c.name());
        boolean isOfBackup = text.equals("set " + ClusterState.SEQUENCE.name());
        details.add(
            new Detail(
                text + ownerOf(it.resourceType(), it.resourceName()),
                Optional.empty(),
                isOfBackup));
      }
    }
    return details.isEmpty() ? NONE : details;
  }

  private static String verbOf(byte operation) {
    return operation >= 0 && operation < CONFIG_VERBS.size()
        ? CONFIG_VERBS.get(operation)
        : "alter";
  }

  private static List<Detail> replacedConfigs(AlterConfigsRequest request, String resource) {
    return request.resources().stream()
        .filter(
            it ->
                ChangeResults.configResource(it.resourceType(), it.resourceName()).equals(resource))
        .map(
            it ->
                Detail.of(
                    "replace all configs%s with [%s]"
                        .formatted(
                            ownerOf(it.resourceType(), it.resourceName()),
                            joined(it.configs(), c -> c.name()))))
        .toList();
  }

  /** The permission names a topic or a group already. */
  private static String ownerOf(byte type, String name) {
    return switch (ConfigResource.Type.forId(type)) {
      case BROKER -> name.isEmpty() ? " of all brokers" : " of broker " + name;
      case BROKER_LOGGER -> " of the loggers of broker " + name;
      case CLIENT_METRICS -> " of the client metrics " + name;
      case TOPIC, GROUP -> "";
      case null -> "";
    };
  }

  private static Detail reassignment(ReassignableTopic topic) {
    return Detail.of(
        joined(
            topic.partitions(),
            it ->
                it.replicas() == null
                    ? "cancel the move of %s-%d".formatted(topic.name(), it.partitionIndex())
                    : "move %s-%d to %s"
                        .formatted(topic.name(), it.partitionIndex(), it.replicas())));
  }
}
