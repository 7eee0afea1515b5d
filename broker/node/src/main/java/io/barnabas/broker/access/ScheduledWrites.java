package io.barnabas.broker.access;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.observability.status.Permit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Scheduling a record needs the permission to write to its target too. */
public final class ScheduledWrites {
  private ScheduledWrites() {}

  /**
   * Adds the target topic's authorization check to a permit. The console and the HTTP proxy need
   * this because they produce as the broker's principal.
   */
  public static Permit checkedBy(Permit permit, Supplier<ClusterImage> image) {
    return new Permit() {
      @Override
      public boolean allows(Operation operation, ResourceType type, String name) {
        return permit.allows(operation, type, name)
            && (operation != Operation.WRITE
                || type != ResourceType.TOPIC
                || targetOf(image.get(), name).allMatch(it -> permit.allows(operation, type, it)));
      }

      @Override
      public String deniedName(Operation operation, ResourceType type, String name) {
        return permit.allows(operation, type, name)
            ? targetOf(image.get(), name).findFirst().orElse(name)
            : name;
      }
    };
  }

  static Stream<String> targetOf(ClusterImage image, String topic) {
    return Stream.of(ScheduleSettings.targetIn(image.configs(ConfigResource.ofTopic(topic))))
        .filter(it -> !it.isEmpty());
  }
}
