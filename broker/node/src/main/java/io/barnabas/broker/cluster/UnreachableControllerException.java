package io.barnabas.broker.cluster;

/** Nobody answered where the controller should be; the message is for the operator. */
public final class UnreachableControllerException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnreachableControllerException(String controller, Throwable cause) {
    super(
        "No controller answers at "
            + controller
            + " ("
            + cause.getMessage()
            + "): start it, or correct controller.quorum.bootstrap.servers",
        cause);
  }
}
