package io.barnabas.conformance.answers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Map.entry;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.primitive.Uuid;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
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

  private final BinaryOperator<String> aliases;
  private final Collection<String> asked;
  private final Collection<String> without;

  /**
   * @param aliases give a name to a kind and a value of it
   * @param asked what the question says, which therefore is nothing that the broker has made up
   * @param without names of configs that are left out
   */
  AnswerText(BinaryOperator<String> aliases, Collection<String> asked, Collection<String> without) {
    this.aliases = aliases;
    this.asked = asked;
    this.without = without;
  }

  String of(Message answer) throws ReflectiveOperationException {
    return struct(answer, "");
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
      if (!hasName(element) || !without.contains(String.valueOf(get(element, "name")))) {
        shown.add(element);
      }
    }
    return shown;
  }

  private static boolean hasName(Object struct) {
    return Arrays.stream(struct.getClass().getMethods())
        .anyMatch(method -> method.getName().equals("name") && method.getParameterCount() == 0);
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
      case Short code when name.equals("errorCode") || name.equals("acknowledgeErrorCode") ->
          Objects.toString(ErrorCode.forCode(code), code.toString());
      case Uuid id when !id.equals(Uuid.ZERO) -> own("id", id.toString());
      case Number _, String _, Boolean _, Uuid _ -> scalar(name, value.toString());
      case ByteBuffer bytes -> quoted(text(bytes));
      case Outbound records -> records.sizeBytes() + " bytes";
      default -> struct(value, indent);
    };
  }

  private static String text(ByteBuffer bytes) {
    String text = ISO_8859_1.decode(bytes.duplicate()).toString();
    return text.chars().allMatch(c -> c >= ' ' && c <= '~')
        ? text
        : HexFormat.of().formatHex(text.getBytes(ISO_8859_1));
  }

  /** Clients go by names and not by the order, which Kafka often takes from a hash map. */
  private String list(String name, List<?> list, String indent)
      throws ReflectiveOperationException {
    AnswerText nameless = new AnswerText((kind, _) -> kind, asked, without);
    Map<Object, String> keys = new IdentityHashMap<>();
    for (Object element : list) {
      keys.put(element, nameless.value(name, element, indent));
    }
    List<String> elements = new ArrayList<>();
    for (Object element : list.stream().sorted(Comparator.comparing(keys::get)).toList()) {
      elements.add(value(name, element, indent + INDENT));
    }
    return block("[", elements, "]", indent);
  }

  private String scalar(String name, String value) {
    String kind = OWN.get(name);
    if (value.isEmpty() || value.equals("-1")) {
      return quoted(value);
    }
    if (ANY.contains(name)) {
      return "any";
    }
    return kind == null ? quoted(value) : own(kind, value);
  }

  private String own(String kind, String value) {
    return asked.contains(value) ? value : aliases.apply(kind, value);
  }

  private static String quoted(String value) {
    return value.matches("[\\w.-]+") ? value : "'" + value.replace("\n", "\\n") + "'";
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
