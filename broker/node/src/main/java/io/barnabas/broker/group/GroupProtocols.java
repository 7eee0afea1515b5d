package io.barnabas.broker.group;

import io.barnabas.config.CoordinatorConfig;
import io.barnabas.config.GroupValues;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.coordinator.group.GroupProtocol;
import io.barnabas.coordinator.group.member.MemberSettings;
import io.barnabas.coordinator.group.share.ShareGroups;
import io.barnabas.coordinator.group.streams.StreamsGroups;
import io.barnabas.coordinator.group.streams.StreamsSettings;
import io.barnabas.coordinator.group.streams.task.StickyAssignor;
import io.barnabas.coordinator.share.state.ShareStateAdmin;
import java.util.List;

/**
 * Creates the share and streams group protocols for each coordinator. May be used from any shard.
 */
final class GroupProtocols {
  private final ConsumerSettings settings;

  /** Throws {@link InvalidConfigException} if the broker's config names an unknown assignor. */
  GroupProtocols(CoordinatorConfig broker, ConsumerSettings settings) {
    this.settings = settings;
    requireOnly(
        "group.share.assignors",
        broker.shareGroupAssignors(),
        "simple",
        "org.apache.kafka.coordinator.group.assignor.SimpleAssignor");
    requireOnly(
        "group.streams.assignors",
        broker.streamsGroupAssignors(),
        StickyAssignor.NAME,
        "org.apache.kafka.coordinator.group.streams.assignor.StickyTaskAssignor");
  }

  private static void requireOnly(
      String setting, List<String> names, String name, String className) {
    if (names.isEmpty() || !List.of(name, className).containsAll(names)) {
      throw new InvalidConfigException(
          setting + " names " + names + ": the only supported assignor is " + name);
    }
  }

  List<GroupProtocol> on(GroupProtocol.Host host, ShareStateAdmin shareStates) {
    return List.of(
        new ShareGroups(
            host,
            groupId -> members("share", settings.of(groupId)),
            shareStates,
            settings.of("").intOf("share.initialize.retry.interval.ms")),
        new StreamsGroups(host, groupId -> streams(settings.of(groupId))));
  }

  private static StreamsSettings streams(GroupValues values) {
    return new StreamsSettings(
        members("streams", values),
        values.intOf("streams.initial.rebalance.delay.ms"),
        new StickyAssignor.Rules(
            values.intOf("streams.num.standby.replicas"),
            values.listOf("streams.rack.aware.assignment.tags")),
        values.intOf("streams.task.offset.interval.ms"),
        values.longOf("streams.acceptable.recovery.lag"));
  }

  private static MemberSettings members(String type, GroupValues values) {
    return new MemberSettings(
        values.intOf(type + ".session.timeout.ms"),
        values.intOf(type + ".heartbeat.interval.ms"),
        values.intOf(type + ".assignment.interval.ms"),
        values.intOf(type + ".max.size"));
  }
}
