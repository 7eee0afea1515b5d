package io.barnabas.cli.metadata;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.barnabas.cli.dump.MessageJson;
import io.barnabas.client.ClientException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.MetadataReplayException;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.store.MetadataRecordCodec;
import io.barnabas.metadata.takeover.MetadataCopy;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.MetadataRecords;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Writes and reads a cluster's metadata as JSON: a record a line, as kafka-dump-log.sh shows them.
 */
final class MetadataFile {
  private MetadataFile() {}

  private record Content(String clusterId, int epoch, long endOffset, List<Message> records) {}

  static void write(MetadataCopy copy, PrintStream out) {
    out.printf(
        "{\"clusterId\":\"%s\",\"epoch\":%s,\"endOffset\":%s,\"records\":[%n",
        copy.image().clusterId(), copy.epoch(), copy.endOffset());
    List<Message> records = new ArrayList<>();
    copy.image().forEachRecord(records::add);
    for (int i = 0; i < records.size(); i++) {
      Message record = records.get(i);
      out.println(
          MessageJson.ofMetadata(record, MetadataRecordCodec.versionOf(record))
              + (i < records.size() - 1 ? "," : ""));
    }
    out.println("]}");
  }

  /**
   * @throws ClientException if the file is not whole, or its records do not fit together
   */
  static MetadataCopy read(Path file) {
    try {
      Content content = mapper().readValue(file.toFile(), Content.class);
      ImageDelta delta = new ImageDelta(ClusterImage.empty(content.clusterId()));
      content.records().forEach(delta::replay);
      ClusterImage image = delta.applyUpTo(content.endOffset() - 1);
      if (!MetadataVersion.OLDEST.isReachedBy(image)) {
        throw new ClientException(
            file + " has no metadata.version of " + MetadataVersion.OLDEST + " or later");
      }
      return new MetadataCopy(image, content.epoch());
    } catch (JsonProcessingException e) {
      String line = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
      throw new ClientException(file + line + ": " + e.getOriginalMessage(), e);
    } catch (IOException | MetadataReplayException e) {
      throw new ClientException("can't use " + file + ": " + e.getMessage(), e);
    }
  }

  /** The fields of the generated records have the names that they have in JSON. */
  private static ObjectMapper mapper() {
    return new ObjectMapper()
        .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
        .enable(
            DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
            DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
        .registerModule(
            new SimpleModule()
                .addDeserializer(Uuid.class, new Ids())
                .addDeserializer(Message.class, new Records()));
  }

  private static final class Ids extends JsonDeserializer<Uuid> {
    @Override
    public Uuid deserialize(JsonParser in, DeserializationContext context) throws IOException {
      return Uuid.parse(in.getText());
    }
  }

  private static final class Records extends JsonDeserializer<Message> {
    @Override
    public Message deserialize(JsonParser in, DeserializationContext context) throws IOException {
      JsonNode line = context.readTree(in);
      String type = line.path("type").asText();
      try {
        Message record = context.readTreeAsValue(line.path("data"), classOf(type));
        // Fails for what could not be written later.
        return MetadataRecordCodec.decode(MetadataRecordCodec.encode(record));
      } catch (ClassNotFoundException e) {
        throw JsonMappingException.from(in, "there is no type of record " + type, e);
      } catch (JsonProcessingException e) {
        // With that as its cause it would not tell the line.
        throw JsonMappingException.from(in, e.getOriginalMessage());
      } catch (RuntimeException e) {
        throw JsonMappingException.from(
            in, "a value of this " + type + " is missing or out of range", e);
      }
    }

    private static Class<? extends Message> classOf(String type) throws ClassNotFoundException {
      String name =
          Pattern.compile("(?:^|_)([a-z])")
              .matcher(type.toLowerCase(Locale.ROOT))
              .replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
      return Class.forName(MetadataRecords.class.getPackageName() + "." + name)
          .asSubclass(Message.class);
    }
  }
}
