package io.barnabas.protocol.channel;

import io.barnabas.environment.Clock;
import io.barnabas.environment.DeadlineTimer;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.UnwritableMessageException;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Asks over one connection, from its opening to its end, and sorts out the answers. One shard. */
final class Conversation implements AnswerHandler {
  private final String clientId;
  private final Consumer<IOException> onEnd;
  private final @Nullable SilenceWatch silence;
  private final OutboundConnection connection;
  private final ArrayDeque<Sent> inFlight = new ArrayDeque<>();
  private final IntConsumer onThrottle = this::throttle;
  private final Clock clock;
  private long throttledUntilNs;
  private boolean wasThrottled;
  private int nextCorrelationId;
  private boolean ended;

  private record Sent(PendingRequest<?> request, short version, int correlationId) {}

  /**
   * Opens a connection.
   *
   * @param onEnd told once that it has ended, before those who wait for answers are
   */
  Conversation(
      Transport transport,
      Shard shard,
      InetSocketAddress address,
      String clientId,
      @Nullable SilenceWatch silence,
      Consumer<IOException> onEnd) {
    this.clock = shard.clock();
    this.silence = silence;
    this.clientId = clientId;
    this.onEnd = onEnd;
    connection = transport.connect(shard, address, this);
  }

  /** Sends a request behind those before it. One that has no answer is done with that. */
  void ask(PendingRequest<?> request, short version) {
    int correlationId = nextCorrelationId++;
    Outbound frame;
    try {
      frame =
          RequestFrame.encode(
              request.api(),
              version,
              correlationId,
              clientId,
              OlderVersions.fit(request.request(), version));
    } catch (UnwritableMessageException e) {
      request.fail(e);
      return;
    }
    if (wasThrottled) {
      request.postpone(Math.max(0, throttledUntilNs - clock.monotonicNs()));
    }
    if (request.isAnswered()) {
      inFlight.add(new Sent(request, version, correlationId));
      if (silence != null && inFlight.size() == 1) {
        silence.onWaiting(this);
      }
    }
    connection.send(frame);
    if (!request.isAnswered()) {
      request.sent();
    }
  }

  /** The earliest deadline of those that wait for an answer; NONE if none does. */
  long earliestDeadlineNs() {
    return inFlight.stream()
        .mapToLong(sent -> sent.request().deadlineNs())
        .min()
        .orElse(DeadlineTimer.NONE);
  }

  @Override
  public void onAnswer(LentFrame frame) {
    Sent first = inFlight.peek();
    try {
      int answered = ResponseFrame.correlationId(frame.bytes());
      if (first == null || first.correlationId() != answered) {
        throw new MalformedMessageException("there is no request for response " + answered);
      }
      removeFirst();
      first.request().complete(first.version(), frame, onThrottle);
    } catch (MalformedMessageException e) {
      frame.release().run();
      IOException cause = new IOException("Malformed response: " + e.getMessage(), e);
      if (first != null) {
        first.request().fail(cause);
      }
      end(cause);
    }
  }

  /** The broker reads no request for so long (KIP-219), which must not count as a timeout. */
  private void throttle(int ms) {
    long ns = TimeUnit.MILLISECONDS.toNanos(ms);
    wasThrottled = true;
    throttledUntilNs = clock.monotonicNs() + ns;
    inFlight.forEach(sent -> sent.request().postpone(ns));
  }

  private void removeFirst() {
    if (silence != null) {
      silence.onResponse(this);
    }
    inFlight.remove();
    if (silence != null && isWaiting()) {
      silence.onWaiting(this);
    }
  }

  long reads() {
    return connection.reads();
  }

  boolean isEstablished() {
    return connection.isEstablished();
  }

  boolean isWaiting() {
    return !inFlight.isEmpty();
  }

  /** Whether the next response is that to ApiVersions, which a peer sends at once. */
  boolean awaitsVersions() {
    return isWaiting() && inFlight.element().request().api() == ApiKey.API_VERSIONS;
  }

  /** Closes the connection. Answers come in order, so none comes after one that does not. */
  void end(IOException reason) {
    connection.close();
    onClosed(reason);
  }

  @Override
  public void onClosed(IOException reason) {
    if (!ended) {
      ended = true;
      List<Sent> unanswered = new ArrayList<>(inFlight);
      inFlight.clear();
      onEnd.accept(reason);
      unanswered.forEach(sent -> sent.request().fail(reason));
    }
  }
}
