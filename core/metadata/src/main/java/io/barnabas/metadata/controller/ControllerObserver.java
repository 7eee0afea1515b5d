package io.barnabas.metadata.controller;

/** Hears what a controller does, for whoever counts. Called on its shard. */
public interface ControllerObserver {
  ControllerObserver NONE = new ControllerObserver() {};

  /** A command has waited so long, and was decided in so long. */
  default void onDecided(long queuedNs, long processingNs) {}

  /** A command could not be decided, or records could not be committed by a leader. */
  default void onMetadataError() {}

  /** A node, perhaps another, is the active controller in this epoch. */
  default void onActiveController(int epoch) {}
}
