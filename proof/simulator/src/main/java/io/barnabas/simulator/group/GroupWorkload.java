package io.barnabas.simulator.group;

import io.barnabas.metadata.image.TopicImage;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.ClusterWorkload;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Watch;
import java.util.List;

/** One consumer group of any protocol in a cluster, with the checkers of the group simulation. */
public final class GroupWorkload implements ClusterWorkload {
  /** The {@code group.consumer.session.timeout.ms} that the checkers assume. */
  public static final int SESSION_MS = GroupWorld.SESSION_MS;

  private static final int MEMBERS = 3;

  private final String group;
  private final GroupWorld groups;
  private final OffsetWitness witness;

  /**
   * @param topic the topic to subscribe to; its name must be "topic" followed by a number
   */
  public GroupWorkload(
      SimulatedWorld world, Watch watch, Routes routes, TopicImage topic, String group) {
    this.group = group;
    groups = new GroupWorld(world, watch, routes);
    groups.topic(topic.name(), topic.partitions().size(), topic.id());
    witness = new OffsetWitness(groups, group);
  }

  @Override
  public void start() {
    groups.setRunning(true);
    witness.start();
    GroupKind kind = groups.newChance().oneOf(List.of(GroupKind.values()));
    for (int number = 0; number < MEMBERS; number++) {
      if (kind.isClassic() || (kind == GroupKind.MIXED && number > 0)) {
        ClassicMember member = new ClassicMember(groups, group, kind, null);
        groups.add(member);
        member.start();
      } else {
        ConsumerMember member = new ConsumerMember(groups, group, null);
        groups.add(member);
        member.start();
      }
    }
  }

  @Override
  public void calm() {
    groups.calm();
  }

  @Override
  public void finish(Patience patience) {
    int looks = witness.looks();
    Settlement settlement = new Settlement(groups);
    patience.poll(
        settlement::isReached, () -> "The group does not settle: " + settlement.missing());
    patience.require(() -> witness.looks() > looks, "The offsets of the group can't be fetched");
    suspend();
  }

  /** Stops the members' requests without leaving the group. */
  public void suspend() {
    groups.setRunning(false);
  }
}
