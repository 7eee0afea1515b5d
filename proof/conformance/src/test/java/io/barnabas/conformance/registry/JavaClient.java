package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.slf4j.Logger;

/**
 * Runs the Python and JavaScript scripts' scenario with Confluent's Java client, in a separate
 * class loader. Confluent's serializers are not on Maven Central, so this class writes the
 * five-byte value prefix itself.
 */
final class JavaClient {
  private static final String TOPIC = "java-avro";
  private static final String SHADED =
      "org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.";

  private final RegistryCluster cluster;
  private final List<String> lines = new CopyOnWriteArrayList<>();

  JavaClient(RegistryCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the output so far, in the scripts' format. */
  String output() {
    return String.join("\n", lines);
  }

  void run(Path stop) throws Exception {
    try (Stream<Path> jars = Files.list(Path.of("target", "registry-client"));
        URLClassLoader loader = loaderOf(jars.findFirst().orElseThrow())) {
      read(loader, write(loader, stop));
    }
  }

  private static URLClassLoader loaderOf(Path jar) throws IOException {
    URL logging = Logger.class.getProtectionDomain().getCodeSource().getLocation();
    return new URLClassLoader(
        new URL[] {jar.toUri().toURL(), logging}, ClassLoader.getPlatformClassLoader());
  }

  private static Schema schema(int round) {
    var fields = SchemaBuilder.record("Java").fields();
    for (int i = 0; i <= round; i++) {
      fields = fields.name("f" + i).type().intType().intDefault(-1);
    }
    return fields.endRecord();
  }

  private static GenericRecord value(Schema schema, int round) {
    GenericRecord value = new GenericData.Record(schema);
    schema.getFields().forEach(field -> value.put(field.pos(), field.pos() <= round ? round : -1));
    return value;
  }

  private int write(ClassLoader loader, Path stop) throws Exception {
    Class<?> parsed = loader.loadClass(SHADED + "ParsedSchema");
    var bytes = new ByteArraySerializer();
    int round = 0;
    try (var producer = new KafkaProducer<>(settings(), bytes, bytes)) {
      for (; !Files.exists(stop); round++) {
        Schema schema = schema(round);
        Object avro =
            loader
                .loadClass(SHADED + "avro.AvroSchema")
                .getConstructor(String.class)
                .newInstance(schema.toString());
        int id =
            (int)
                call(
                    loader,
                    round,
                    "register",
                    List.of(String.class, parsed),
                    TOPIC + "-value",
                    avro);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(ByteBuffer.allocate(5).put((byte) 0).putInt(id).array());
        new GenericDatumWriter<GenericRecord>(schema)
            .write(value(schema, round), EncoderFactory.get().directBinaryEncoder(out, null));
        producer.send(new ProducerRecord<>(TOPIC, out.toByteArray())).get();
        lines.add("registered " + TOPIC + "-value " + id);
      }
    }
    return round;
  }

  private void read(ClassLoader loader, int rounds) throws IOException {
    List<byte[]> values = new ArrayList<>();
    var bytes = new ByteArrayDeserializer();
    try (var consumer = new KafkaConsumer<>(settings(), bytes, bytes)) {
      consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
      consumer.seekToBeginning(consumer.assignment());
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            return values.size() == rounds;
          },
          values::size);
    }
    Schema newest = schema(rounds - 1);
    for (int round = 0; round < rounds; round++) {
      byte[] data = values.get(round);
      Object writer =
          call(
              loader,
              round + 1,
              "getSchemaById",
              List.of(int.class),
              ByteBuffer.wrap(data).getInt(1));
      GenericRecord value =
          new GenericDatumReader<GenericRecord>(
                  new Schema.Parser().parse(writer.toString()), newest)
              .read(null, DecoderFactory.get().binaryDecoder(data, 5, data.length - 5, null));
      assertThat(value).isEqualTo(value(newest, round));
    }
    lines.add("read " + rounds + " rounds");
  }

  private Map<String, Object> settings() {
    return Map.of("bootstrap.servers", cluster.bootstrapServers());
  }

  /**
   * Calls a method on a new registry client, which has an empty cache and does its own failover.
   */
  private Object call(
      ClassLoader loader, int first, String method, List<Class<?>> types, Object... arguments) {
    List<String> urls = new ArrayList<>(cluster.urls());
    Collections.rotate(urls, first);
    AtomicReference<Object> result = new AtomicReference<>();
    Eventually.holds(
        () -> {
          try {
            Class<?> type = loader.loadClass(SHADED + "client.CachedSchemaRegistryClient");
            Object client = type.getConstructor(List.class, int.class).newInstance(urls, 10);
            result.set(
                type.getMethod(method, types.toArray(Class<?>[]::new)).invoke(client, arguments));
            return true;
          } catch (InvocationTargetException e) {
            if (!(e.getCause() instanceof IOException)) {
              assertThat(e.getCause()).hasMessageFindingMatch("error code: (50301|50002)");
            }
            result.set(e.getCause());
            return false;
          } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
          }
        },
        result::get);
    return result.get();
  }
}
