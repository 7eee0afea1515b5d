package io.barnabas.broker.storage;

/** A log directory that is not this node's. The message is for the operator. */
public final class ForeignDirectoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isMissing;

  public ForeignDirectoryException(String message) {
    this(message, false);
  }

  private ForeignDirectoryException(String message, boolean isMissing) {
    super(message);
    this.isMissing = isMissing;
  }

  /** For a folder that is not the node's directory only because a disk may be unmounted. */
  public static ForeignDirectoryException missing(String message) {
    return new ForeignDirectoryException(message, true);
  }

  public boolean isMissing() {
    return isMissing;
  }
}
