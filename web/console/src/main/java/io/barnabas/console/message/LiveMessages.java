package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;

/** Tells the messages of a topic as they come. */
public final class LiveMessages {
  /** More at a time nobody can read. */
  private static final int MAX_AT_ONCE = 100;

  /** Faster nobody can read, and a browser has to draw it. */
  private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(400);

  /** About ten seconds, after which missing schemas are asked for again. */
  private static final int RENEWAL_ROUNDS = 25;

  private LiveMessages() {}

  /**
   * What came at once.
   *
   * @param left how many more there were, which are not shown
   */
  public record Batch(List<Message> messages, int left) {}

  static void run(Decoding decoding, Cluster cluster, Request request, EventStream events)
      throws IOException {
    String topic = request.name("topic");
    IntPredicate chosen = TopicOffsets.chosen(cluster, request);
    Isolation isolation = Isolation.of(request);
    PartitionReader reader = new PartitionReader(cluster, isolation);
    Map<Integer, Long> seen = MessagePage.positions(request.text("next"));
    Gaps told = null;
    for (long round = 1; ; round++) {
      if (round % RENEWAL_ROUNDS == 0) {
        decoding.renew();
      }
      TopicOffsets offsets = new TopicOffsets(cluster, topic, chosen, isolation);
      if (!request.permit().allows(Operation.READ, ResourceType.TOPIC, topic)) {
        throw new BadRequestException(request.user() + " may not read this topic any more");
      }
      Batch batch = advance(seen, offsets, reader, decoding);
      if (!batch.messages().isEmpty() || batch.left() > 0) {
        events.tell("messages", batch);
      }
      Gaps gaps = new Gaps(offsets.unavailable(), offsets.unstable());
      // The page that a view goes on from may have had gaps that are closed by now.
      if (told == null ? !gaps.isEmpty() || !request.text("next").isEmpty() : !gaps.equals(told)) {
        events.tell("gaps", gaps);
      }
      told = gaps;
      events.signOfLife();
      LockSupport.parkNanos(PAUSE_NS);
    }
  }

  /** What can't be shown now, as in {@link MessagePage}. */
  record Gaps(Map<Integer, String> unavailable, long unstable) {
    private boolean isEmpty() {
      return unavailable.isEmpty() && unstable == 0;
    }
  }

  /** Reads only what is shown, however busy the topic is. */
  private static Batch advance(
      Map<Integer, Long> seen, TopicOffsets offsets, PartitionReader reader, Decoding decoding) {
    List<Message> messages = new ArrayList<>();
    long left = 0;
    for (TopicPartition partition : offsets.available()) {
      long to = offsets.end(partition);
      long unseen = seen.getOrDefault(partition.partition(), to);
      long from = Math.max(unseen, to - (MAX_AT_ONCE - messages.size()));
      try {
        List<Message> part = new ArrayList<>();
        reader.preview(partition, from, to, decoding, part::add);
        messages.addAll(part);
        left += from - unseen;
        seen.put(partition.partition(), to);
      } catch (ClientException e) {
        offsets.fail(partition, e);
      }
    }
    return new Batch(messages.reversed(), Math.clamp(left, 0, Integer.MAX_VALUE));
  }
}
