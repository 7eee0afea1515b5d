package io.barnabas.cli;

import io.barnabas.client.Cluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lets a tool connect to the controllers instead of the brokers (KIP-919). */
public final class ControllerOption {
  @Option(
      names = "--bootstrap-controller",
      paramLabel = "HOST:PORT",
      description = "A controller of the cluster, or several, instead of brokers.")
  private @Nullable String controllers;

  public boolean isSet() {
    return controllers != null;
  }

  /** Returns a client for the controllers if the option is set, and otherwise for the brokers. */
  public Cluster cluster(ConnectionOptions connection) {
    return controllers == null ? connection.cluster() : connection.controllers(controllers);
  }
}
