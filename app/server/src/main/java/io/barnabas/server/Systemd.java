package io.barnabas.server;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.barnabas.broker.storage.ForeignDirectoryException;
import io.barnabas.broker.takeover.TakeoverRefusedException;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.real.UnixDatagram;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.security.login.InvalidLoginException;
import io.barnabas.security.tls.InvalidTlsException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.LoggerFactory;

/** Reports the broker's state to systemd, as sd_notify(3) does. Thread-safe. */
final class Systemd {
  /** EX_CONFIG of sysexits.h. The unit lists it in {@code RestartPreventExitStatus}. */
  private static final int BAD_CONFIGURATION = 78;

  private static final int CONTROLLER_WAIT_SECONDS = 10;

  /** Empty unless a unit of {@code Type=notify} has started this process. */
  private final String socket;

  private boolean isStopping;

  private Systemd(String socket) {
    this.socket = socket;
  }

  static Systemd of(Map<String, String> environment) {
    return new Systemd(environment.getOrDefault("NOTIFY_SOCKET", ""));
  }

  private boolean isPresent() {
    return !socket.isEmpty();
  }

  /**
   * Lets {@code systemctl start} return if the wait lasts, because the operator may be about to
   * start the other controllers.
   */
  void onControllerWait(CompletionStage<?> wait) {
    if (isPresent()) {
      CompletableFuture.delayedExecutor(CONTROLLER_WAIT_SECONDS, SECONDS)
          .execute(() -> reportUnlessOver(wait));
    }
  }

  private synchronized void reportUnlessOver(CompletionStage<?> wait) {
    if (!wait.toCompletableFuture().isDone()) {
      send("READY=1\nSTATUS=Waiting for the controllers; not serving clients yet");
    }
  }

  void ready() {
    send("READY=1\nSTATUS=Ready");
  }

  synchronized void stopping() {
    send("STOPPING=1\nSTATUS=Shutting down");
    isStopping = true;
  }

  private synchronized void send(String state) {
    if (isPresent() && !isStopping) {
      try {
        UnixDatagram.send(socket, state);
      } catch (IOException e) {
        LoggerFactory.getLogger(Systemd.class).warn("Can't notify systemd: {}", e.getMessage());
      }
    }
  }

  /** The status with which a failed start ends. */
  int exitStatus(Throwable failure) {
    return isPresent() && needsOperator(failure) ? BAD_CONFIGURATION : 1;
  }

  /**
   * Whether every further start would fail too. In doubt it is false, because a disk, an address, a
   * bucket or a plugin's server may only be late.
   */
  private static boolean needsOperator(Throwable failure) {
    Throwable cause = failure.getCause();
    return switch (failure) {
      case CompletionException _ -> cause != null && needsOperator(cause);
      case InvalidConfigException _ -> cause == null || isBadInput(cause) || needsOperator(cause);
      case ForeignDirectoryException e -> !e.isMissing();
      case InvalidTlsException _, InvalidLoginException _, TakeoverRefusedException _ -> true;
      default -> false;
    };
  }

  private static boolean isBadInput(Throwable cause) {
    return cause instanceof IllegalArgumentException
        || cause instanceof UserTextException
        || cause instanceof AccessDeniedException
        || cause instanceof ReflectiveOperationException
        || cause instanceof LinkageError;
  }
}
