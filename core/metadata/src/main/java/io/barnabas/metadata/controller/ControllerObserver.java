package io.barnabas.metadata.controller;

/** Receives controller events for metrics. Called on the controller's shard. */
public interface ControllerObserver {
  ControllerObserver NONE = new ControllerObserver() {};

  /** Reports a command's queue time and processing time. */
  default void onDecided(long queuedNs, long processingNs) {}

  /** Called when processing a command fails, or when the active controller can't commit records. */
  default void onMetadataError() {}

  /** Called when any node becomes the active controller. */
  default void onActiveController(int epoch) {}
}
