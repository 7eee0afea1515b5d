package io.barnabas.cli;

import io.barnabas.client.Cluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lets a tool ask the controllers instead of the brokers (KIP-919). */
public final class ControllerOption {
  @Option(
      names = "--bootstrap-controller",
      paramLabel = "HOST:PORT",
      description = "A controller of the cluster, or several, instead of brokers.")
  private @Nullable String controllers;

  public boolean isSet() {
    return controllers != null;
  }

  /** A client of the controllers if they are named, else of the brokers. */
  public Cluster cluster(ConnectionOptions connection) {
    return controllers == null ? connection.cluster() : connection.controllers(controllers);
  }
}
