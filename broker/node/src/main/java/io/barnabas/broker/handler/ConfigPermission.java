package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;
import static io.barnabas.broker.access.ApiPermissions.TO_COPY_TOPICS;

import io.barnabas.broker.access.Rights;
import io.barnabas.metadata.acl.Operation;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.MirrorWire;

/** Says whose permission the configs of a resource need. */
final class ConfigPermission {
  private ConfigPermission() {}

  /**
   * Whether the client may do something to the configs of a resource. What has none is left to be
   * refused for that.
   */
  static boolean allows(Rights rights, byte type, String name) {
    return switch (ConfigResource.Type.forId(type)) {
      case TOPIC -> rights.allow(ResourceType.TOPIC, name);
      case GROUP -> rights.allow(ResourceType.GROUP, name);
      case BROKER, BROKER_LOGGER, CLIENT_METRICS -> rights.allowOnCluster();
      case null -> type != MirrorWire.RESOURCE_TYPE || allowsMirroring(rights);
    };
  }

  /**
   * A link creates topics and ACLs, which is more than a setting does. Brokers describe links to
   * each other.
   */
  private static boolean allowsMirroring(Rights rights) {
    return rights.operationOn(ResourceType.CLUSTER) == Operation.ALTER_CONFIGS
        ? rights.allowOnCluster(TO_COPY_TOPICS) && rights.allowOnCluster()
        : rights.coverCluster(TO_ACT_AS_BROKER) || rights.allowOnCluster();
  }

  /** The failure to tell where they are not allowed. */
  static RefusedException refusal(byte type) {
    return Rights.refusal(
        switch (ConfigResource.Type.forId(type)) {
          case TOPIC -> ResourceType.TOPIC;
          case GROUP -> ResourceType.GROUP;
          case BROKER, BROKER_LOGGER, CLIENT_METRICS -> ResourceType.CLUSTER;
          case null -> ResourceType.CLUSTER;
        });
  }
}
