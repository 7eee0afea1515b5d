package io.barnabas.client;

import io.barnabas.protocol.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A broker answered with an error. The message is the broker's own where it sent one.
 *
 * <pre>{@code
 * try {
 *   new GroupAdmin(cluster).delete("billing");
 * } catch (ServerErrorException e) {
 *   boolean hasMembers = e.code() == ErrorCode.NON_EMPTY_GROUP;
 * }
 * }</pre>
 */
public final class ServerErrorException extends ClientException {
  private final ErrorCode code;

  private final @Nullable String topic;

  private ServerErrorException(ErrorCode code, String message, @Nullable String topic) {
    super(message);
    this.code = code;
    this.topic = topic;
  }

  /** An error about one topic. */
  public static ServerErrorException ofTopic(ErrorCode code, String topic, String message) {
    return new ServerErrorException(code, message, topic);
  }

  /** Whether a failure is one of these errors, or was caused by one. */
  public static boolean isAmong(@Nullable Throwable failure, ErrorCode... codes) {
    return failure instanceof ServerErrorException refused
        ? List.of(codes).contains(refused.code)
        : failure != null && isAmong(failure.getCause(), codes);
  }

  /** The topic that the error is about, where that is known. */
  public Optional<String> topic() {
    return Optional.ofNullable(topic);
  }

  /** Throws if the code says anything but success. */
  public static void check(short errorCode, @Nullable String message) {
    if (errorCode != ErrorCode.NONE.code()) {
      throw of(errorCode, message);
    }
  }

  public static ServerErrorException of(short errorCode, @Nullable String message) {
    ErrorCode code = codeOf(errorCode);
    return new ServerErrorException(code, message == null ? code.message() : message, null);
  }

  /**
   * The text of an error whose response has no message. An authorization error names the missing
   * ACL.
   */
  @Internal
  public static String explain(short errorCode, String operation, String resource) {
    ErrorCode code = codeOf(errorCode);
    return code.name().endsWith("_AUTHORIZATION_FAILED")
        ? "Authorization failed. The user lacks the permission %s on %s"
            .formatted(operation, resource)
        : code.message();
  }

  /** The error of a number; a number that this release does not know is an unknown error. */
  public static ErrorCode codeOf(short errorCode) {
    ErrorCode code = ErrorCode.forCode(errorCode);
    return code == null ? ErrorCode.UNKNOWN_SERVER_ERROR : code;
  }

  public ErrorCode code() {
    return code;
  }

  /** A member with an old epoch has the new one a moment later. */
  @Override
  public boolean isRetriable() {
    return code.isRetriable() || code == ErrorCode.STALE_MEMBER_EPOCH;
  }
}
