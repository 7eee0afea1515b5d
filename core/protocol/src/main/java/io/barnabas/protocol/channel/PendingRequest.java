package io.barnabas.protocol.channel;

import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Throttled;
import io.barnabas.protocol.frame.ResponseFrame;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/** A request without its answer. */
final class PendingRequest<R extends Message> {
  private final Message request;
  private final ApiKey api;
  private final Class<R> answerType;
  private long deadlineNs;
  private final boolean isCopied;
  private final CompletableFuture<LentAnswer<R>> answer = new CompletableFuture<>();
  private short highestVersion;
  private boolean isAnswered = true;

  private PendingRequest(Message request, Class<R> answerType, long deadlineNs, boolean isCopied) {
    ApiKey key = ApiKey.forId(request.apiKey());
    if (key == null) {
      throw new IllegalArgumentException("not a request: " + request);
    }
    this.request = request;
    api = key;
    highestVersion = key.highestVersion();
    this.answerType = answerType;
    this.deadlineNs = deadlineNs;
    this.isCopied = isCopied;
  }

  /** One whose answer has memory of its own; giving it back does nothing. */
  static <R extends Message> PendingRequest<R> copied(
      Message request, Class<R> answerType, long deadlineNs) {
    return new PendingRequest<>(request, answerType, deadlineNs, true);
  }

  /** One whose answer lies in memory of the transport. */
  static <R extends Message> PendingRequest<R> lent(
      Message request, Class<R> answerType, long deadlineNs) {
    return new PendingRequest<>(request, answerType, deadlineNs, false);
  }

  /** Has the request sent in no higher version than that. */
  PendingRequest<R> atMost(short version) {
    highestVersion = version;
    return this;
  }

  /** Has nobody wait for an answer: the other side sends none. */
  PendingRequest<R> unanswered() {
    isAnswered = false;
    return this;
  }

  Message request() {
    return request;
  }

  ApiKey api() {
    return api;
  }

  short highestVersion() {
    return highestVersion;
  }

  boolean isAnswered() {
    return isAnswered;
  }

  long deadlineNs() {
    return deadlineNs;
  }

  void postpone(long ns) {
    deadlineNs += ns;
  }

  CompletionStage<LentAnswer<R>> answer() {
    return answer;
  }

  /** One without an answer is done with that. */
  void sent() {
    answer.complete(new LentAnswer<>(answerType.cast(request), () -> {}));
  }

  void fail(Throwable cause) {
    answer.completeExceptionally(cause);
  }

  /**
   * Reads the answer and hands it over with its memory.
   *
   * @throws MalformedMessageException if it is not what was asked for; the memory is still lent
   */
  void complete(short version, LentFrame frame, IntConsumer onThrottle) {
    ByteBuffer bytes = isCopied && !frame.isOwned() ? copy(frame.bytes()) : frame.bytes();
    R message = answerType.cast(ResponseFrame.read(api, version, bytes));
    if (isCopied) {
      frame.release().run();
    }
    if (message instanceof Throttled throttled && throttled.throttleTimeMs() > 0) {
      onThrottle.accept(throttled.throttleTimeMs());
    }
    answer.complete(new LentAnswer<>(message, isCopied ? () -> {} : frame.release()));
  }

  private static ByteBuffer copy(ByteBuffer bytes) {
    return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
  }
}
