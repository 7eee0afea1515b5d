package io.barnabas.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Function;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Tag;

/**
 * Tests that whenever two schemas are judged compatible, the format's own library can read the
 * writer's data with the reader's schema.
 */
@Tag("slow")
class CompatibilityPropertyTest {
  private static final int PAIRS = 150;
  private static final int PADDING = 1000;

  /**
   * Writes values with one schema and reads them with the other. Returns the number of values
   * checked.
   */
  private interface Oracle {
    int assertReadable(ParsedSchema reader, ParsedSchema writer, Draw draw) throws Exception;
  }

  private static void check(
      SchemaType type, Function<Evolution, String> generator, Oracle oracle, Draw draw)
      throws Exception {
    Schemas schemas = new Schemas(type);
    int different = 0;
    int proven = 0;
    for (int i = 0; i < PAIRS; i++) {
      Evolution first = Evolution.first(draw.index(Integer.MAX_VALUE));
      ParsedSchema one = schemas.parse(generator.apply(first));
      ParsedSchema other = schemas.parse(generator.apply(first.next(draw)));
      schemas.assertStable(other);
      if (type == SchemaType.PROTOBUF) {
        assertThat(schemas.parse(other.formatted("serialized")).canonical())
            .isEqualTo(other.canonical());
      }
      if (!one.normalized().equals(other.normalized())) {
        different += 2;
        proven += prove(one, other, oracle, draw) + prove(other, one, oracle, draw);
      }
    }
    assertThat(different).as("pairs that differ").isGreaterThan(PAIRS / 2);
    assertThat(proven)
        .as("of %d, those compatible and tried on data", different)
        .isBetween(different / 6, different * 9 / 10);
  }

  private static int prove(ParsedSchema reader, ParsedSchema writer, Oracle oracle, Draw draw) {
    try {
      return reader.whyCannotRead(writer).isEmpty()
              && oracle.assertReadable(reader, writer, draw) > 0
          ? 1
          : 0;
    } catch (Exception | AssertionError e) {
      throw new AssertionError(
          "reader "
              + reader.canonical().schema()
              + "\nwriter "
              + writer.canonical().schema()
              + "\n"
              + e,
          e);
    }
  }

  @Property(tries = 2)
  void avroDataIsReadable(Draw draw) throws Exception {
    check(SchemaType.AVRO, AvroSamples::schema, CompatibilityPropertyTest::readAvro, draw);
  }

  private static int readAvro(ParsedSchema reader, ParsedSchema writer, Draw draw)
      throws IOException {
    var read = new org.apache.avro.Schema.Parser().parse(reader.canonical().schema());
    var written = new org.apache.avro.Schema.Parser().parse(writer.canonical().schema());
    var datumReader = new GenericDatumReader<>(written, read);
    int values = 0;
    for (; values < 20; values++) {
      var bytes = new ByteArrayOutputStream();
      new GenericDatumWriter<>(written)
          .write(
              AvroSamples.value(written, draw, 0),
              EncoderFactory.get().directBinaryEncoder(bytes, null));
      // Pad the input, because Avro's reader checks the remaining bytes against its own item size,
      // even when it promotes smaller items.
      bytes.write(new byte[PADDING]);
      var decoder = DecoderFactory.get().binaryDecoder(bytes.toByteArray(), null);
      assertThat(datumReader.read(null, decoder)).isNotNull();
      assertThat(decoder.inputStream().available()).isEqualTo(PADDING);
    }
    return values;
  }

  @Property(tries = 2)
  void protobufDataIsReadable(Draw draw) throws Exception {
    check(
        SchemaType.PROTOBUF,
        ProtobufSamples::schema,
        CompatibilityPropertyTest::readProtobuf,
        draw);
  }

  private static int readProtobuf(ParsedSchema reader, ParsedSchema writer, Draw draw)
      throws IOException {
    int values = 0;
    for (Descriptor type : ((ProtobufSchema) writer).descriptor().getMessageTypes()) {
      Descriptor read =
          ((ProtobufSchema) reader).descriptor().findMessageTypeByName(type.getName());
      for (int i = 0; i < 10; i++, values++) {
        DynamicMessage written = ProtobufSamples.message(type, draw);
        ProtobufSamples.assertNothingLost(
            DynamicMessage.parseFrom(read, written.toByteString()), written);
      }
    }
    return values;
  }

  @Property(tries = 3)
  void jsonDataIsValid(Draw draw) throws Exception {
    check(SchemaType.JSON, JsonSamples::schema, CompatibilityPropertyTest::readJson, draw);
  }

  /**
   * The library validates against the original texts, so this also checks our translation of them
   * to rules.
   */
  private static int readJson(ParsedSchema reader, ParsedSchema writer, Draw draw) {
    SchemaRegistry library = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    var read = library.getSchema(reader.canonical().schema());
    var written = library.getSchema(writer.canonical().schema());
    int values = 0;
    for (int i = 0; i < 100; i++) {
      JsonNode value = JsonSamples.value(draw, 0);
      boolean valid = written.validate(value).isEmpty();
      assertThat(((JsonSchema) writer).violations(value).isEmpty())
          .as("valid: %s", value)
          .isEqualTo(valid);
      if (valid) {
        assertThat(read.validate(value)).as("%s", value).isEmpty();
        values++;
      }
    }
    return values;
  }
}
