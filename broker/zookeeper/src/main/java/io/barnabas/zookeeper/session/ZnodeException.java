package io.barnabas.zookeeper.session;

import io.barnabas.metadata.MetadataStoreException;

/** Tells why ZooKeeper has not done something that may work at the next try. */
public abstract sealed class ZnodeException extends MetadataStoreException {
  private ZnodeException(String message) {
    super(message);
  }

  /** No answer came. A write may have been carried out all the same. */
  public static final class Unanswered extends ZnodeException {
    public Unanswered(String message) {
      super(message);
    }
  }

  /** A znode was not as the writer believed. Nothing of the write was carried out. */
  public static final class Conflict extends ZnodeException {
    public Conflict(String message) {
      super(message);
    }
  }
}
