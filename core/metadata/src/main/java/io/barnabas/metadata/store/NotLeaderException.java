package io.barnabas.metadata.store;

import io.barnabas.metadata.MetadataStoreException;

/** An append of a leader that is no more; nothing was appended. */
public final class NotLeaderException extends MetadataStoreException {
  public NotLeaderException(int epoch, int currentEpoch) {
    super(
        epoch == currentEpoch
            ? "There is no active controller. Check that a majority of the controllers, or of the ZooKeeper servers, is running"
            : "Epoch " + epoch + " has ended; the current one is " + currentEpoch);
  }
}
