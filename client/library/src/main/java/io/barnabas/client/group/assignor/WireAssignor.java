package io.barnabas.client.group.assignor;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.Committer;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.protocol.message.JoinGroupResponse.JoinGroupResponseMember;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An assignor that reads subscriptions and writes assignments itself, user data included.
 *
 * <p>Internal: applications have no use for it.
 */
public interface WireAssignor extends Assignor {
  /** Returns the user data for this member's subscription. */
  @Nullable ByteBuffer userData(Set<String> topics);

  /** The encoded assignments by member id. */
  Map<String, ByteBuffer> assignEncoded(ClusterView cluster, List<JoinGroupResponseMember> members);

  /** Called when this member receives its assignment. */
  void onAssignment(ByteBuffer assignment, Committer member);

  @Override
  default Map<String, List<TopicPartition>> assign(
      Map<String, Integer> partitionCounts, Collection<MemberSubscription> members) {
    throw new UnsupportedOperationException(wireName() + " needs the encoded subscriptions");
  }
}
