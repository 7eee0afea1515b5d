package io.barnabas.adapter.kafka;

import io.barnabas.client.ClientException;
import io.barnabas.client.group.Committer;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.client.group.assignor.WireAssignor;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.RebalanceProtocol;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.jspecify.annotations.Nullable;

/** An assignor that was written for Kafka's consumer. It runs on the client's own thread. */
record AdaptedAssignor(String group, ConsumerPartitionAssignor kafkas) implements WireAssignor {
  /** Returns the configured assignors, which may be built in or implement Kafka's interface. */
  static List<Assignor> configured(Map<String, ?> configs, String group, Plugins plugins) {
    Object names = configs.get(Plugins.ASSIGNORS);
    return Arrays.stream(Settings.text(names == null ? "" : names).split(","))
        .filter(name -> !name.isBlank())
        .map(name -> named(name, group, plugins))
        .toList();
  }

  private static Assignor named(String name, String group, Plugins plugins) {
    try {
      return Assignor.parseList(name).getFirst();
    } catch (ClientException notOurs) {
      return new AdaptedAssignor(
          group,
          (ConsumerPartitionAssignor)
              plugins.make(Plugins.ASSIGNORS, name, ConsumerPartitionAssignor.class));
    }
  }

  @Override
  public String wireName() {
    return kafkas.name();
  }

  @Override
  public boolean isCooperative() {
    return kafkas.supportedProtocols().contains(RebalanceProtocol.COOPERATIVE);
  }

  @Override
  public @Nullable ByteBuffer userData(Set<String> topics) {
    return kafkas.subscriptionUserData(topics);
  }

  @Override
  public Map<String, ByteBuffer> assignEncoded(
      ClusterView cluster, List<JoinGroupResponseMember> members) {
    Map<String, Subscription> subscriptions = new HashMap<>();
    for (JoinGroupResponseMember member : members) {
      Subscription subscription =
          ConsumerProtocol.deserializeSubscription(member.metadata().duplicate());
      subscription.setGroupInstanceId(Optional.ofNullable(member.groupInstanceId()));
      subscriptions.put(member.memberId(), subscription);
    }
    Map<String, ByteBuffer> encoded = new HashMap<>();
    kafkas
        .assign(
            Conversions.kafkas(cluster, cluster.allTopics()), new GroupSubscription(subscriptions))
        .groupAssignment()
        .forEach(
            (member, assignment) ->
                encoded.put(member, ConsumerProtocol.serializeAssignment(assignment)));
    return encoded;
  }

  @Override
  public void onAssignment(ByteBuffer assignment, Committer member) {
    kafkas.onAssignment(
        ConsumerProtocol.deserializeAssignment(assignment), Conversions.kafkas(group, member));
  }
}
