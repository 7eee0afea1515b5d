package io.barnabas.adapter.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.group.Committer;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.client.group.assignor.WireAssignor;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.PartitionView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import io.barnabas.protocol.primitive.Uuid;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

class AdaptedAssignorTest {
  /** A subclass of one of Kafka's assignors is treated as a custom assignor. */
  public static final class OwnRange extends RangeAssignor {}

  public static final class OwnSticky extends CooperativeStickyAssignor {}

  private static List<Assignor> configured(Object names) {
    Map<String, ?> configs = Map.of("partition.assignment.strategy", names);
    return AdaptedAssignor.configured(configs, "g", new Plugins(configs));
  }

  private static JoinGroupResponseMember member(String id, String instance) {
    return new JoinGroupResponseMember()
        .memberId(id)
        .groupInstanceId(instance)
        .metadata(ConsumerProtocol.serializeSubscription(new Subscription(List.of("t"))));
  }

  @Test
  void assignorsKeepTheirOrderNamesAndProtocols() {
    assertThat(configured(List.of(OwnSticky.class, "roundrobin", " " + OwnRange.class.getName())))
        .map(it -> it.wireName() + " " + it.isCooperative())
        .containsExactly("cooperative-sticky true", "roundrobin false", "range false");
    assertThatThrownBy(() -> configured("java.lang.String"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(ConsumerPartitionAssignor.class.getName());
  }

  @Test
  void anAssignorSeesInstanceIdsAndPartitionsWithoutALeader() {
    List<PartitionView> partitions =
        IntStream.range(0, 3)
            .mapToObj(
                it -> new PartitionView(it, -1, 0, List.of(1), List.of(), List.of(), List.of()))
            .toList();
    var topic = new TopicView("t", Uuid.ZERO, false, ErrorCode.NONE, partitions);
    var cluster = new ClusterView("c", -1, new LinkedHashMap<>(), Map.of("t", topic));
    var range = (WireAssignor) configured(OwnRange.class).getFirst();
    var shares = range.assignEncoded(cluster, List.of(member("a", "second"), member("b", "first")));
    assertThat(ConsumerProtocol.deserializeAssignment(shares.get("b")).partitions())
        .hasToString("[t-0, t-1]");
    assertThat(ConsumerProtocol.deserializeAssignment(shares.get("a")).partitions())
        .hasToString("[t-2]");
  }

  @Test
  void anAssignorHearsOfItsGenerationAndPassesItOnAsUserData() {
    var sticky = (WireAssignor) configured(OwnSticky.class).getFirst();
    var share = new ConsumerPartitionAssignor.Assignment(List.of(new TopicPartition("t", 0)));
    sticky.onAssignment(ConsumerProtocol.serializeAssignment(share), new Committer("a", 7, null));
    assertThat(sticky.userData(Set.of("t")).getInt()).isEqualTo(7);
  }
}
