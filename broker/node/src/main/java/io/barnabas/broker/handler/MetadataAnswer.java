package io.barnabas.broker.handler;

import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.handler.ListenerView.Node;
import io.barnabas.broker.handler.ListenerView.PartitionView;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponsePartition;
import io.barnabas.protocol.message.MetadataResponse.MetadataResponseTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the answer to a metadata request, in its version.
 *
 * @param errors what to say of topics that are not there, where it is not the usual
 * @param rights what the client may see
 */
record MetadataAnswer(
    ListenerView view,
    short version,
    Map<String, ErrorCode> errors,
    Rights rights,
    ControllerClient controller) {
  private static final short FIRST_VERSION_WITH_LISTENER_NOT_FOUND = 6;
  private static final short FIRST_VERSION_WITH_TOPIC_IDS = 12;

  MetadataResponse to(MetadataRequest request) {
    MetadataResponse answer =
        new MetadataResponse()
            .brokers(view.nodes().stream().map(MetadataAnswer::broker).toList())
            .clusterId(view.image().clusterId())
            .controllerId(view.controllerId())
            .topics(topics(request));
    if (request.includeClusterAuthorizedOperations()) {
      answer.clusterAuthorizedOperations(rights.operationsOnCluster());
    }
    if (request.includeTopicAuthorizedOperations()) {
      answer.topics().forEach(this::addAuthorizedOperations);
    }
    return answer;
  }

  private void addAuthorizedOperations(MetadataResponseTopic topic) {
    String name = topic.name();
    if (name != null && topic.errorCode() != ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
      topic.topicAuthorizedOperations(rights.operationsOn(TOPIC, name));
    }
  }

  private static MetadataResponseBroker broker(Node node) {
    return new MetadataResponseBroker()
        .nodeId(node.broker().id())
        .host(node.endpoint().host())
        .port(node.endpoint().port())
        .rack(node.broker().rack());
  }

  private List<MetadataResponseTopic> topics(MetadataRequest request) {
    List<MetadataRequestTopic> asked = request.topics();
    // Version 0 has no null, and means all by an empty list.
    if (asked == null || (version == 0 && asked.isEmpty())) {
      return view.image().topics().all().stream()
          .filter(topic -> rights.cover(TOPIC, topic.name()))
          .map(this::known)
          .toList();
    }
    Set<Object> seen = new HashSet<>();
    return asked.stream()
        .filter(it -> seen.add(it.topicId().equals(Uuid.ZERO) ? it.name() : it.topicId()))
        .map(this::topic)
        .toList();
  }

  private MetadataResponseTopic topic(MetadataRequestTopic asked) {
    String name = asked.name();
    boolean byId = !asked.topicId().equals(Uuid.ZERO);
    // Versions 10 and 11 have a field for the id, but don't look topics up by it (KIP-516).
    if (byId && version < FIRST_VERSION_WITH_TOPIC_IDS) {
      return refused(name == null ? "" : name, asked.topicId(), ErrorCode.INVALID_REQUEST);
    }
    if (!byId && name == null) {
      return refused("", asked.topicId(), ErrorCode.INVALID_REQUEST);
    }
    if (byId || name == null) {
      TopicImage topic = view.image().topics().find(asked.topicId());
      if (topic == null) {
        return refused(null, asked.topicId(), ErrorCode.UNKNOWN_TOPIC_ID);
      }
      return rights.allow(TOPIC, topic.name())
          ? known(topic)
          : refused(null, asked.topicId(), ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }
    // Whether a topic is there is for those to know who may see it.
    if (!rights.allow(TOPIC, name)) {
      return refused(name, Uuid.ZERO, ErrorCode.TOPIC_AUTHORIZATION_FAILED).isInternal(false);
    }
    TopicImage topic = view.image().topics().find(name);
    return topic != null ? known(topic) : refused(name, Uuid.ZERO, unknown(name));
  }

  private ErrorCode unknown(String name) {
    return TopicNameRules.isLegal(name)
        ? errors.getOrDefault(name, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)
        : ErrorCode.INVALID_TOPIC_EXCEPTION;
  }

  private static MetadataResponseTopic refused(@Nullable String name, Uuid id, ErrorCode error) {
    return new MetadataResponseTopic()
        .name(name)
        .topicId(id)
        .errorCode(error.code())
        .isInternal(name != null && InternalTopics.contains(name));
  }

  private MetadataResponseTopic known(TopicImage topic) {
    return new MetadataResponseTopic()
        .name(topic.name())
        .topicId(topic.id())
        .isInternal(InternalTopics.contains(topic.name()))
        .partitions(
            IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> partition(topic, index))
                .toList());
  }

  private MetadataResponsePartition partition(TopicImage topic, int index) {
    PartitionImage partition = topic.partitions().get(index);
    PartitionView seen = view.partition(topic, index);
    return new MetadataResponsePartition()
        .errorCode(error(partition, seen.error()).code())
        .partitionIndex(index)
        .leaderId(view.successorOr(seen.leader(), controller.presumedSuccessor(topic, index)))
        .leaderEpoch(partition.leaderEpoch())
        .replicaNodes(shown(partition.replicas()))
        .isrNodes(shown(partition.isr()))
        .offlineReplicas(seen.offlineReplicas());
  }

  private ErrorCode error(PartitionImage partition, ErrorCode leader) {
    if (leader == ErrorCode.LISTENER_NOT_FOUND && version < FIRST_VERSION_WITH_LISTENER_NOT_FOUND) {
      return ErrorCode.LEADER_NOT_AVAILABLE;
    }
    boolean isIncomplete = shown(partition.replicas()).size() < partition.replicas().size();
    return leader == ErrorCode.NONE && isIncomplete ? ErrorCode.REPLICA_NOT_AVAILABLE : leader;
  }

  /** Clients of version 0 expect to know every replica's broker, so others are left out. */
  private List<Integer> shown(List<Integer> replicas) {
    return version == 0 ? replicas.stream().filter(view::isReachable).toList() : replicas;
  }
}
