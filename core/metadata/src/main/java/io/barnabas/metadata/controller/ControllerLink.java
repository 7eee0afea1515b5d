package io.barnabas.metadata.controller;

import io.barnabas.metadata.image.ClusterImage;
import java.util.concurrent.CompletionStage;

/**
 * The active controller as a node has it, in this process or in another: takes commands, and tells
 * what the cluster has come to. To be used on one shard.
 */
public interface ControllerLink {
  /** Completes with the image as soon as it is current. To be called once. */
  CompletionStage<ClusterImage> open();

  /** What has been committed, as far as this node knows. */
  ClusterImage image();

  /** Tells of every image from now on. */
  void addListener(ImageListener listener);

  /**
   * Has a command decided; completes when its records are committed. Errors that are the asker's
   * are in the response.
   */
  <R> CompletionStage<R> submit(Command<R> command);

  /** The disk of this node's metadata log has stalled, and the other nodes' disks work. */
  default void onDiskStalled() {}

  /** Whether this node's metadata log has failed or hangs, so that the image stands still. */
  default boolean isDeaf() {
    return false;
  }

  /** Takes no more commands. */
  CompletionStage<Void> close();
}
