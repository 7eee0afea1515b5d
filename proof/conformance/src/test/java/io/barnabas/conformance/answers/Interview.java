package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ShareGroupHeartbeatResponse;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * Asks one cluster the questions of a script, over one connection for each route while it is open.
 */
final class Interview implements AutoCloseable {
  /** The answer to a JoinGroup or SyncGroup on a named connection that waits for other members. */
  static final String WAITS = "waits";

  private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(30);
  private static final Pattern NOT_READY =
      Pattern.compile(
          "COORDINATOR_LOAD_IN_PROGRESS|COORDINATOR_NOT_AVAILABLE|NOT_COORDINATOR|CONCURRENT_TRANSACTIONS");
  private static final Pattern BUSY =
      Pattern.compile("CONCURRENT_TRANSACTIONS|COORDINATOR_LOAD_IN_PROGRESS");

  /** Those who are asked. */
  interface Brokers {
    Wire connect(Question.Route route) throws IOException;

    /** Waits for what a request has set going. */
    default void settle(Question question, Aliases aliases) throws IOException {}
  }

  private final Brokers brokers;
  private final Aliases aliases;
  private final Collection<String> without;
  private final Map<Question.Route, Wire> wires = new HashMap<>();
  private final Map<Question.Route, Question> waiting = new HashMap<>();

  /**
   * @param prefix for {@link Aliases}
   * @param without names of configs that answers are not to show
   */
  Interview(Brokers brokers, String prefix, Collection<String> without) {
    this.brokers = brokers;
    this.aliases = new Aliases(prefix);
    this.without = without;
  }

  /** Asks in the question's first version. */
  String ask(String text) throws IOException {
    Question question = Question.of(text);
    return ask(question, question.versions().getFirst(), 0);
  }

  /**
   * Gives the answer as scripts have it; as clients do, waits for a coordinator to be ready. A
   * question that {@link #WAITS} is not sent twice: asking it again looks for its answer.
   *
   * @throws IllegalArgumentException if the question uses an alias that no answer has had
   */
  String ask(Question question, short version, long patienceMs) throws IOException {
    // In a cluster that sequences share, the coordinators never move.
    Pattern passing = aliases.hasPrefix() ? BUSY : NOT_READY;
    long endNs = System.nanoTime() + RETRY_NS;
    String answer = answer(question, version, patienceMs);
    while (passing.matcher(answer).find() && System.nanoTime() < endNs) {
      pause(2);
      answer = answer(question, version, patienceMs);
    }
    brokers.settle(question, aliases);
    return answer;
  }

  private String answer(Question question, short version, long patienceMs) throws IOException {
    Question.Route route = question.route();
    if (!waiting.getOrDefault(route, question).equals(question)) {
      throw new IllegalArgumentException("another request waits" + route);
    }
    if (!wires.containsKey(route)) {
      wires.put(route, brokers.connect(route));
    }
    Wire wire = wires.get(route);
    ApiKey api = question.api();
    try {
      if (waiting.remove(route) == null) {
        wire.sendFrame(
            Wire.frame(api, version, 1, new RequestText(aliases).request(api, question.fields())));
      }
      if (question.fields().path("acks").asInt(1) == 0) {
        pause(patienceMs);
        wire.call(ApiKey.API_VERSIONS, 3, Requests.apiVersions());
        return "keeps the connection";
      }
      if ((api == ApiKey.JOIN_GROUP || api == ApiKey.SYNC_GROUP)
          && !route.name().isEmpty()
          && !responds(wire, patienceMs)) {
        waiting.put(route, question);
        return WAITS;
      }
      Set<String> asked = new HashSet<>();
      addTexts("", question.fields(), asked);
      Message response = ResponseFrame.read(api, version, wire.readFrame());
      if (response instanceof ShareGroupHeartbeatResponse beat && beat.memberEpoch() > 0) {
        // The brokers count the epochs of share groups differently.
        aliases.define(
            "epoch-of-" + aliases.withoutPrefix(beat.memberId()), "" + beat.memberEpoch());
      }
      return new AnswerText(aliases, asked, without).of(response);
    } catch (EOFException | SocketException e) {
      wires.remove(route).close();
      return "closes the connection";
    } catch (SocketTimeoutException e) {
      wires.remove(route).close();
      return "does not respond";
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(question + " in version " + version, e);
    }
  }

  private static boolean responds(Wire wire, long patienceMs) throws IOException {
    for (int waitedMs = 0; waitedMs < patienceMs && !wire.hasInput(); waitedMs += 2) {
      pause(2);
    }
    return wire.hasInput();
  }

  static void pause(long durationMs) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(durationMs));
  }

  /** Other numbers than ids could equal a producer id by chance. */
  private static void addTexts(String field, JsonNode node, Set<String> texts) {
    if (node.isObject()) {
      node.properties().forEach(it -> addTexts(it.getKey(), it.getValue(), texts));
    } else if (node.isArray()) {
      node.forEach(child -> addTexts(field, child, texts));
    } else if (node.isTextual() || List.of("producerId", "sessionId", "port").contains(field)) {
      texts.add(node.asText());
    }
  }

  @Override
  public void close() throws IOException {
    for (Wire wire : wires.values()) {
      wire.close();
    }
  }
}
