package io.barnabas.conformance.answers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.conformance.wire.Batches;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.primitive.Uuid;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Makes requests of what scripts say. Fields that are not given keep the schema's defaults. */
final class RequestText {
  private final Aliases aliases;

  /**
   * @param aliases of what the broker has named, to be put in where a script has them
   */
  RequestText(Aliases aliases) {
    this.aliases = aliases;
  }

  Message request(ApiKey api, JsonNode fields) throws ReflectiveOperationException {
    String name = Message.class.getPackageName() + ".message." + api.apiName() + "Request";
    return (Message) struct(Class.forName(name), fields);
  }

  private Object struct(Class<?> type, JsonNode fields) throws ReflectiveOperationException {
    Object struct = type.getConstructor().newInstance();
    for (var field : fields.properties()) {
      Method setter = setter(type, field.getKey());
      setter.invoke(struct, value(setter.getGenericParameterTypes()[0], field.getValue()));
    }
    return struct;
  }

  private static Method setter(Class<?> type, String field) throws NoSuchMethodException {
    return Arrays.stream(type.getMethods())
        .filter(method -> method.getName().equals(field) && method.getParameterCount() == 1)
        .findFirst()
        .orElseThrow(() -> new NoSuchMethodException(type.getSimpleName() + " has no " + field));
  }

  private @Nullable Object value(Type type, JsonNode node) throws ReflectiveOperationException {
    if (node.isNull()) {
      return null;
    }
    if (type instanceof ParameterizedType list) {
      return list(list.getActualTypeArguments()[0], node);
    }
    String text = aliases.valueOf(node.asText());
    return switch (((Class<?>) type).getSimpleName()) {
      case "boolean" -> node.booleanValue();
      case "byte", "Byte" -> Byte.valueOf(text);
      case "short", "Short" -> Short.valueOf(text);
      case "int", "Integer" -> Integer.valueOf(text);
      case "long", "Long" -> Long.valueOf(text);
      case "double" -> Double.valueOf(text);
      case "String" -> text;
      case "Uuid" -> Uuid.parse(text);
      case "ByteBuffer" -> bytes(node);
      case "Outbound" ->
          Outbound.of(
              node.isInt() ? Batches.of(node.intValue()) : RecordsText.batch(node, aliases));
      default -> struct((Class<?>) type, node);
    };
  }

  /** What members of classic groups bring and get: a text, or what consumers make of topics. */
  private ByteBuffer bytes(JsonNode node) {
    if (node.isTextual()) {
      return ISO_8859_1.encode(aliases.valueOf(node.textValue()));
    }
    if (node.has("topics")) {
      List<String> topics = new ArrayList<>();
      node.get("topics").forEach(topic -> topics.add(aliases.valueOf(topic.textValue())));
      return ConsumerProtocol.serializeSubscription(new Subscription(topics));
    }
    List<TopicPartition> partitions = new ArrayList<>();
    String topic = aliases.valueOf(node.get("topic").textValue());
    node.get("partitions").forEach(p -> partitions.add(new TopicPartition(topic, p.intValue())));
    return ConsumerProtocol.serializeAssignment(new Assignment(partitions));
  }

  private List<Object> list(Type elementType, JsonNode nodes) throws ReflectiveOperationException {
    List<Object> elements = new ArrayList<>();
    for (JsonNode node : nodes) {
      elements.add(value(elementType, node));
    }
    return elements;
  }
}
