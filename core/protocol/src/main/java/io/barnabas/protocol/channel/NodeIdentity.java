package io.barnabas.protocol.channel;

import io.barnabas.environment.Internal;

/**
 * Says whom a connection is meant for.
 *
 * @param nodeId {@link #ANY_NODE} where every broker of the cluster will do
 */
@Internal
public record NodeIdentity(String clusterId, int nodeId) {
  public static final int ANY_NODE = -1;

  @Override
  public String toString() {
    return (nodeId == ANY_NODE ? "" : "node " + nodeId + " of ") + "cluster " + clusterId;
  }
}
