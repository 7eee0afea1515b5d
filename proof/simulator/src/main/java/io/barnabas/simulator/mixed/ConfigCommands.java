package io.barnabas.simulator.mixed;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Changes settings, with IncrementalAlterConfigs or the older AlterConfigs. */
final class ConfigCommands {
  private ConfigCommands() {}

  static void configureTopic(Command.Desk desk) {
    Partition partition = TopicCommands.create(desk, "configured", 1, 3);
    set(
        desk,
        ConfigResource.ofTopic(partition.topic()),
        "retention.ms",
        desk.scene().chance().chance(500));
  }

  static void configureCluster(Command.Desk desk) {
    set(desk, ConfigResource.ALL_BROKERS, "log.retention.ms", desk.scene().chance().chance(500));
  }

  /** Sets a retention of about eight days, which does not affect the applications. */
  private static void set(
      Command.Desk desk, ConfigResource resource, String name, boolean replacesAll) {
    String value =
        Long.toString(Duration.ofDays(8).toMillis() + desk.scene().chance().nextInt(1_000_000));
    if (replacesAll) {
      replace(desk.cluster(), resource, name, value);
    } else {
      desk.cluster().configure(resource, Map.of(name, value));
    }
    desk.promise(
        name + " is set",
        broker -> Command.Rule.expect(valuesOf(desk, broker, resource, name), List.of(value)));
  }

  private static void replace(
      SiteClient cluster, ConfigResource resource, String name, String value) {
    var wanted =
        new AlterConfigsRequest.AlterConfigsResource()
            .resourceType(resource.type().id())
            .resourceName(resource.name())
            .configs(List.of(new AlterConfigsRequest.AlterableConfig().name(name).value(value)));
    var request = new AlterConfigsRequest().resources(List.of(wanted));
    cluster.insist(
        () -> cluster.ask(cluster.anyBroker(), 2, request, AlterConfigsResponse.class),
        it -> it.responses().getFirst().errorCode() == 0);
  }

  private static List<String> valuesOf(
      Command.Desk desk, int broker, ConfigResource resource, String name) {
    var wanted =
        new DescribeConfigsRequest.DescribeConfigsResource()
            .resourceType(resource.type().id())
            .resourceName(resource.name())
            .configurationKeys(List.of(name));
    return desk
        .ask(
            broker,
            4,
            new DescribeConfigsRequest().resources(List.of(wanted)),
            DescribeConfigsResponse.class)
        .results()
        .getFirst()
        .configs()
        .stream()
        .map(it -> String.valueOf(it.value()))
        .toList();
  }
}
