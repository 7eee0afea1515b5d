package io.barnabas.conformance.answers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateAclsResponse.AclCreationResult;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ShareFetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Shows answers to people, and to be compared: the fields that differ from the schema's defaults.
 * What each broker makes up goes by its alias.
 */
final class AnswerText {
  private static final int WIDTH = 140;
  private static final String INDENT = "  ";

  /** Fields whose values are a broker's own, and what those are. */
  private static final Map<String, String> OWN =
      Map.ofEntries(
          entry("clusterId", "cluster"),
          entry("host", "host"),
          entry("port", "port"),
          entry("logDir", "directory"),
          entry("memberId", "member"),
          entry("leader", "member"),
          entry("producerId", "producer"),
          entry("tokenId", "token"),
          entry("sessionId", "session"));

  /** Fields of which only whether there is a value can be compared. */
  private static final Set<String> ANY =
      Set.of(
          "apiKeys",
          "finalizedFeaturesEpoch",
          "brokerEpoch",
          "transactionStartTimeMs",
          "logAppendTimeMs",
          "totalBytes",
          "usableBytes",
          "statusDetail");

  /** Lists whose order has a meaning. */
  private static final Set<String> ORDERED =
      Set.of(
          "replicaNodes",
          "replicas",
          "synonyms",
          "filterResults",
          "acquiredRecords",
          "stateBatches",
          "recordErrors");

  /** A time of the brokers' clocks. Generated records have earlier ones. */
  private static final Pattern NOW = Pattern.compile("(1[7-9]|2\\d)\\d{11}");

  private static final Pattern PLAIN = Pattern.compile("[\\w.~-]+");
  private static final Pattern TOKEN =
      Pattern.compile("'((?:[^'\\\\]++|\\\\.)*+)'|([^\\s{}\\[\\],:'][^{}\\[\\],:\\n]*)");

  private final Aliases sequence;
  private final BinaryOperator<String> aliases;
  private final Collection<String> asked;
  private final Collection<String> without;

  /**
   * @param sequence if it has a prefix, records and the order of lists are shown too
   * @param asked what the question says, which therefore is nothing that the broker has made up
   * @param without names of configs that are left out
   */
  AnswerText(Aliases sequence, Collection<String> asked, Collection<String> without) {
    this(sequence, sequence::nameOf, asked, without);
  }

  private AnswerText(
      Aliases sequence,
      BinaryOperator<String> aliases,
      Collection<String> asked,
      Collection<String> without) {
    this.sequence = sequence;
    this.aliases = aliases;
    this.asked = asked;
    this.without = without;
  }

  String of(Message answer) throws ReflectiveOperationException {
    if (sequence.hasPrefix() && answer instanceof FetchResponse fetch) {
      joinTopics(fetch);
    } else if (sequence.hasPrefix() && answer instanceof ShareFetchResponse fetch) {
      fetch.responses().forEach(it -> it.partitions().forEach(RecordsText::keepAcquired));
    }
    return struct(answer, "");
  }

  /** A topic is named again wherever the order of the partitions returns to it. */
  private static void joinTopics(FetchResponse fetch) {
    Map<String, FetchResponse.FetchableTopicResponse> topics = new LinkedHashMap<>();
    for (var topic : fetch.responses()) {
      topic.partitions().forEach(RecordsText::dropLaterAborts);
      topics.merge(
          topic.topic() + topic.topicId(),
          topic,
          (first, more) ->
              first.partitions(
                  Stream.concat(first.partitions().stream(), more.partitions().stream()).toList()));
    }
    fetch.responses(List.copyOf(topics.values()));
  }

  /** Reads what {@link #of} has written. All values are texts. */
  static JsonNode parse(String text) throws IOException {
    return Question.JSON.readTree(TOKEN.matcher(text).replaceAll("'$1$2'"));
  }

  private String struct(Object struct, String indent) throws ReflectiveOperationException {
    Object defaults = struct.getClass().getConstructor().newInstance();
    List<String> fields = new ArrayList<>();
    for (Field field : struct.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        String name = field.getName();
        Object value = shown(get(struct, name));
        if (!Objects.equals(value, get(defaults, name)) && !meansNothing(struct, name)) {
          fields.add(name + ": " + value(name, value, indent + INDENT));
        }
      }
    }
    return block("{", fields, "}", indent);
  }

  /** Leaves out of a list what is not to be compared. */
  private @Nullable Object shown(@Nullable Object value) throws ReflectiveOperationException {
    if (!(value instanceof List<?> list)) {
      return value;
    }
    List<Object> shown = new ArrayList<>();
    for (Object element : list) {
      if (!isLeftOut(element)) {
        shown.add(element);
      }
    }
    return shown;
  }

  private boolean isLeftOut(Object element) throws ReflectiveOperationException {
    if (!element.getClass().isMemberClass()) {
      return false;
    }
    for (Field field : element.getClass().getDeclaredFields()) {
      String name = field.getName();
      if (field.getType() == String.class || name.equals("entity") || name.equals("renewers")) {
        String text = String.valueOf(get(element, name));
        if (sequence.isOfAnotherSequence(text) || (name.equals("name") && without.contains(text))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Beside an error, the wording is each broker's own, and nobody reads on. */
  private static boolean meansNothing(Object struct, String field)
      throws ReflectiveOperationException {
    if (field.equals("acknowledgeErrorMessage")) {
      return (short) struct.getClass().getMethod("acknowledgeErrorCode").invoke(struct) != 0;
    }
    return (field.equals("errorMessage") || field.equals("abortedTransactions"))
        && (short) struct.getClass().getMethod("errorCode").invoke(struct) != 0;
  }

  private static @Nullable Object get(Object struct, String field)
      throws ReflectiveOperationException {
    return struct.getClass().getMethod(field).invoke(struct);
  }

  private String value(String name, @Nullable Object value, String indent)
      throws ReflectiveOperationException {
    return switch (value) {
      case null -> "null";
      case List<?> list when !ANY.contains(name) -> list(name, list, indent);
      case List<?> _ -> "any";
      case Short code
          when name.equals("errorCode")
              || name.equals("acknowledgeErrorCode")
              || (sequence.hasPrefix() && name.endsWith("ErrorCode")) ->
          Objects.toString(ErrorCode.forCode(code), code.toString());
      case Uuid id when !id.equals(Uuid.ZERO) -> own("id", id.toString());
      case Number _, String _, Boolean _, Uuid _ -> scalar(name, value.toString());
      case ByteBuffer bytes
          when sequence.hasPrefix() && bytes.hasRemaining() && name.endsWith("ssignment") ->
          list(
              name,
              ConsumerProtocol.deserializeAssignment(bytes.duplicate()).partitions().stream()
                  .map(Object::toString)
                  .toList(),
              indent);
      case ByteBuffer bytes ->
          name.equals("hmac")
              ? own("hmac", ISO_8859_1.decode(bytes.duplicate()).toString())
              : quoted(text(bytes));
      case Outbound records when sequence.hasPrefix() && records.sizeBytes() > 0 ->
          "{bytes: %d, batches: %s}"
              .formatted(
                  records.sizeBytes(),
                  block("[", RecordsText.describe(records.bytes(), aliases), "]", indent));
      case Outbound records -> records.sizeBytes() + " bytes";
      default -> struct(value, indent);
    };
  }

  private String text(ByteBuffer bytes) {
    String text = sequence.withoutPrefix(ISO_8859_1.decode(bytes.duplicate()).toString());
    return text.chars().allMatch(c -> c >= ' ' && c <= '~')
        ? text
        : HexFormat.of().formatHex(text.getBytes(ISO_8859_1));
  }

  /** Clients go by names and not by the order, which Kafka often takes from a hash map. */
  private String list(String name, List<?> list, String indent)
      throws ReflectiveOperationException {
    boolean keepsOrder =
        list.size() < 2
            || (sequence.hasPrefix()
                && (ORDERED.contains(name) || list.getFirst() instanceof AclCreationResult));
    AnswerText nameless = new AnswerText(sequence, (kind, _) -> kind, asked, without);
    Map<Object, String> keys = new IdentityHashMap<>();
    for (Object element : list) {
      keys.put(element, keepsOrder ? "" : nameless.value(name, element, indent));
    }
    List<String> elements = new ArrayList<>();
    for (Object element : list.stream().sorted(Comparator.comparing(keys::get)).toList()) {
      elements.add(value(name, element, indent + INDENT));
    }
    if (sequence.hasPrefix() && !keepsOrder) {
      Collections.sort(elements); // some differ only in their aliases
    }
    return block("[", elements, "]", indent);
  }

  private String scalar(String name, String value) {
    String kind = OWN.get(name);
    if (value.isEmpty() || value.equals("-1")) {
      return quoted(value);
    }
    if (ANY.contains(name)
        || (sequence.hasPrefix()
            && (NOW.matcher(value).matches()
                || name.equals("documentation")
                || name.equals("batchIndexErrorMessage")))) {
      return "any";
    }
    // A member id with the prefix was chosen by the client.
    String shown = sequence.withoutPrefix(value);
    return kind == null || shown.contains("~") ? quoted(shown) : own(kind, value);
  }

  private String own(String kind, String value) {
    return asked.contains(value) ? value : aliases.apply(kind, value);
  }

  private static String quoted(String value) {
    return PLAIN.matcher(value).matches()
        ? value
        : "'" + value.replace("\\", "\\\\").replace("'", "\\'").replace("\n", "\\n") + "'";
  }

  /** On one line if it fits. */
  private static String block(String open, List<String> parts, String close, String indent) {
    String flat = open + String.join(", ", parts) + close;
    if (indent.length() + flat.length() <= WIDTH && !flat.contains("\n")) {
      return flat;
    }
    return parts.stream()
        .map(part -> indent + INDENT + part)
        .collect(Collectors.joining(",\n", open + "\n", "\n" + indent + close));
  }
}
