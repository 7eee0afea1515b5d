package com.example.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;

/**
 * A stand-in for Confluent's Avro serializers, which are not on Maven Central. It uses the same
 * setting, subject names and wire format, but has no cache.
 */
public class AvroSerde implements Serializer<GenericRecord>, Deserializer<GenericRecord> {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final int HEADER_BYTES = 5;

  private String registry = "";

  @Override
  public void configure(Map<String, ?> settings, boolean isKey) {
    registry = settings.get("schema.registry.url").toString().split(",", 2)[0];
  }

  @Override
  public byte[] serialize(String topic, GenericRecord value) {
    try {
      String body = JSON.writeValueAsString(Map.of("schema", value.getSchema().toString()));
      JsonNode registered =
          call(
              request("/subjects/" + topic + "-value/versions")
                  .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                  .POST(HttpRequest.BodyPublishers.ofString(body)));
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      out.write(ByteBuffer.allocate(HEADER_BYTES).putInt(1, registered.get("id").asInt()).array());
      new GenericDatumWriter<GenericRecord>(value.getSchema())
          .write(value, EncoderFactory.get().directBinaryEncoder(out, null));
      return out.toByteArray();
    } catch (IOException e) {
      throw new SerializationException(e);
    }
  }

  @Override
  public GenericRecord deserialize(String topic, byte[] bytes) {
    try {
      JsonNode found = call(request("/schemas/ids/" + ByteBuffer.wrap(bytes).getInt(1)));
      var in =
          DecoderFactory.get()
              .binaryDecoder(bytes, HEADER_BYTES, bytes.length - HEADER_BYTES, null);
      Schema schema = new Schema.Parser().parse(found.get("schema").asText());
      return new GenericDatumReader<GenericRecord>(schema).read(null, in);
    } catch (IOException e) {
      throw new SerializationException(e);
    }
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(registry + path));
  }

  private static JsonNode call(HttpRequest.Builder request) throws IOException {
    var response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    if (response.statusCode() != 200) {
      throw new IOException("the schema registry answers " + response.body());
    }
    return JSON.readTree(response.body());
  }

  @Override
  public void close() {}
}
