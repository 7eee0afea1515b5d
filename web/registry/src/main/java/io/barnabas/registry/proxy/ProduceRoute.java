package io.barnabas.registry.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.http.JsonCodec;
import io.barnabas.protocol.schedule.ScheduleHeaders;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.HttpJson;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.schema.encode.EncodingBudget;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Confluent's v2 produce call. All records are checked before a topic, schema or record is written.
 */
record ProduceRoute(
    ProxyTopics topics,
    ProxySchemas schemas,
    ProxyQuotas quotas,
    SharedProducer producer,
    HttpJson json) {
  /** The approximate overhead of one record in a batch. */
  private static final int RECORD_BYTES = 8;

  /** With more records than this, the response is streamed instead of buffered. */
  private static final int FEW_RECORDS = 1_000;

  Response produce(Request request, InputStream in) throws IOException {
    String name = request.path("topic");
    String target = topics.scheduleTarget(name);
    if (!target.isEmpty()
        && request.caller().allows(Operation.DESCRIBE, ResourceType.TOPIC, name)) {
      request.caller().require(Operation.WRITE, ResourceType.TOPIC, target);
    }
    ProxyTopics.authorize(request.caller(), Operation.WRITE, name);
    quotas.admit(request.caller(), QuotaKey.PRODUCED_BYTES);
    EmbeddedFormat format = EmbeddedFormat.of(request.contentType());
    String ofPath = request.names().get("partition");
    ProduceBody body =
        ProduceBody.read(in, json, ofPath == null ? null : ProxyTopics.index(ofPath));
    body.requireSuitedTo(name, !target.isEmpty());
    int count = body.values().size();
    EncodingBudget budget = new EncodingBudget((1 << 20) + 4 * (body.textBytes() + 12L * count));
    EncodedPayloads keys =
        EncodedPayloads.of(
            body.keys(), "key", format, schemaOf(request, body, "key", format), json, budget);
    EncodedPayloads values =
        EncodedPayloads.of(
            body.values(), "value", format, schemaOf(request, body, "value", format), json, budget);
    TopicView topic = topics.existingOrCreated(request.caller(), name);
    body.partitions().forEach(it -> ProxyTopics.requirePartition(topic, it == null ? 0 : it));
    requireKeysIfCompacted(name, keys);
    String consumedFrom = target.isEmpty() ? name : target;
    Integer keyId = idOf(request, consumedFrom + "-key", keys);
    Integer valueId = idOf(request, consumedFrom + "-value", values);
    quotas.charge(
        request.caller(),
        QuotaKey.PRODUCED_BYTES,
        keys.bytes() + values.bytes() + (long) RECORD_BYTES * count);
    if (!target.isEmpty() && format == EmbeddedFormat.JSON) {
      cancelByPlainKeys(topic, body);
    }
    ProduceResults results =
        producer.write(
            topic,
            count,
            i ->
                new ProducerRecord<>(
                    name,
                    body.partitions().get(i),
                    null,
                    keys.framed(i, keyId),
                    values.framed(i, valueId),
                    body.headersOf(i)));
    return responseOf(results, keyId, valueId);
  }

  /**
   * Also sends a cancellation under its plain key, if JSON escapes a character of the key. A leader
   * ignores a key's quotes, but not its escapes, and would miss a Kafka client's record.
   */
  private void cancelByPlainKeys(TopicView topic, ProduceBody body) {
    List<ProducerRecord<byte[], byte[]>> copies = new ArrayList<>();
    for (int i = 0; i < body.keys().size(); i++) {
      byte[] key = body.keys().get(i);
      if (key != null
          && key[0] == '"'
          && new String(key, UTF_8).contains("\\")
          && body.partitions().get(i) == null
          && body.headersOf(i).stream().anyMatch(it -> it.key().equals(ScheduleHeaders.CANCEL))) {
        copies.add(
            new ProducerRecord<>(
                topic.name(),
                null,
                null,
                json.read(key).asText().getBytes(UTF_8),
                null,
                body.headersOf(i)));
      }
    }
    producer.write(topic, copies.size(), copies::get).requireAllWritten();
  }

  /** As in Confluent's proxy, the schema fields are ignored if the format uses no schemas. */
  private Optional<ProxySchemas.Chosen> schemaOf(
      Request request, ProduceBody body, String part, EmbeddedFormat format) {
    return format.schemaType().flatMap(type -> schemas.chosen(request, body.schemas(), part, type));
  }

  private static Response responseOf(
      ProduceResults results, @Nullable Integer keyId, @Nullable Integer valueId)
      throws IOException {
    Response.JsonWriting writing =
        out -> {
          out.writeStartObject();
          results.writeTo(out);
          out.writeObjectField("key_schema_id", keyId);
          out.writeObjectField("value_schema_id", valueId);
          out.writeEndObject();
        };
    if (results.count() > FEW_RECORDS) {
      return new Response.Chunked(results.status(), writing);
    }
    ByteArrayOutputStream whole = new ByteArrayOutputStream(128);
    try (JsonGenerator out = JsonCodec.generator(whole)) {
      writing.writeTo(out);
    }
    return new Response.Whole(results.status(), ByteBuffer.wrap(whole.toByteArray()));
  }

  /**
   * Rejects keyless records early. The broker would reject the whole batch, which may contain other
   * requests' records.
   */
  private void requireKeysIfCompacted(String topic, EncodedPayloads keys) {
    int keyless = keys.payloads().indexOf(null);
    if (keyless >= 0 && topics.isCompacted(topic)) {
      throw new HttpError(
          422, "records[%d] needs a key: the topic %s is compacted".formatted(keyless, topic));
    }
  }

  private @Nullable Integer idOf(Request request, String subject, EncodedPayloads column) {
    return column.schema().map(it -> schemas.idOf(request.caller(), subject, it)).orElse(null);
  }
}
