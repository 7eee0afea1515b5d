package io.barnabas.protocol.channel;

/**
 * The node that a connection is expected to reach.
 *
 * @param nodeId {@link #ANY_NODE} to accept any broker of the cluster
 */
public record NodeIdentity(String clusterId, int nodeId) {
  public static final int ANY_NODE = -1;

  @Override
  public String toString() {
    return (nodeId == ANY_NODE ? "" : "node " + nodeId + " of ") + "cluster " + clusterId;
  }
}
