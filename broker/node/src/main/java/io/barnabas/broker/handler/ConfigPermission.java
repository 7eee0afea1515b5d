package io.barnabas.broker.handler;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.handler.mirror.MirrorRequests;
import io.barnabas.config.acl.ResourceType;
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
      case null -> type != MirrorWire.RESOURCE_TYPE || MirrorRequests.areAllowed(rights);
    };
  }

  /** The failure to tell where they are not allowed. */
  static RefusedException refusal(Rights rights, byte type, String name) {
    return rights.denial(
        switch (ConfigResource.Type.forId(type)) {
          case TOPIC -> ResourceType.TOPIC;
          case GROUP -> ResourceType.GROUP;
          case BROKER, BROKER_LOGGER, CLIENT_METRICS -> ResourceType.CLUSTER;
          case null -> ResourceType.CLUSTER;
        },
        name);
  }
}
