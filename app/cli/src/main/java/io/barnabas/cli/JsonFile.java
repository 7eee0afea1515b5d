package io.barnabas.cli;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a JSON file of version 1 that a tool is given. Everything throws {@link ClientException}
 * that shows an example where the file is not like that.
 */
public final class JsonFile {
  private static final int VERSION = 1;

  private final Path file;
  private final String example;
  private final JsonNode root;

  /** Reads the file. */
  public JsonFile(Path file, String example) {
    this.file = file;
    this.example = example;
    this.root = read();
    JsonNode version = root.path("version");
    if (!version.isMissingNode() && version.asInt() != VERSION) {
      throw bad("its version is " + version + ", and only " + VERSION + " is known");
    }
  }

  /** A second document or a repeated name would be dropped silently, so both are refused. */
  private JsonNode read() {
    if (Files.notExists(file)) {
      throw new ClientException("there is no file " + file);
    }
    ObjectMapper mapper = new ObjectMapper().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    try (JsonParser parser = mapper.createParser(UserText.read(file))) {
      JsonNode document = mapper.readTree(parser);
      if (document == null) {
        throw bad("it is empty");
      }
      if (parser.nextToken() != null) {
        throw bad(
            "line %d: a second document begins; put all entries into one"
                .formatted(parser.currentTokenLocation().getLineNr()));
      }
      return document;
    } catch (UserTextException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    } catch (JsonParseException e) {
      throw bad(
          "line %d, column %d: %s"
              .formatted(
                  e.getLocation().getLineNr(),
                  e.getLocation().getColumnNr(),
                  e.getOriginalMessage()));
    } catch (IOException e) {
      throw new ClientException("can't read " + file + ": " + e, e);
    }
  }

  /** The elements of an array that the file must have. */
  public Iterable<JsonNode> array(String name) {
    JsonNode array = root.path(name);
    if (!array.isArray()) {
      throw bad("it has no array '" + name + "'");
    }
    return array;
  }

  public String text(JsonNode entry, String name) {
    JsonNode text = entry.path(name);
    if (!text.isTextual()) {
      throw bad(entry + " has no text '" + name + "'");
    }
    return UserText.strip(text.asText());
  }

  /** A whole number; one of an int where it can't be negative. */
  public long number(JsonNode entry, String name, long least) {
    JsonNode number = entry.path(name);
    boolean fits =
        least < 0 ? number.isIntegralNumber() && number.canConvertToLong() : number.isInt();
    if (!fits || number.asLong() < least) {
      throw bad(entry + " has no number '" + name + "' of " + least + " or more");
    }
    return number.asLong();
  }

  /** The partition that an entry names. */
  public TopicPartition partition(JsonNode entry) {
    return new TopicPartition(text(entry, "topic"), Math.toIntExact(number(entry, "partition", 0)));
  }

  /** An array of broker ids. */
  public List<Integer> brokers(JsonNode entry, String name) {
    List<Integer> brokers = new ArrayList<>();
    for (JsonNode broker : entry.path(name)) {
      if (!broker.isInt()) {
        throw bad(entry + " has in '" + name + "' something that is not a broker id");
      }
      brokers.add(broker.asInt());
    }
    if (!entry.path(name).isArray()) {
      throw bad(entry + " has no array '" + name + "'");
    }
    return brokers;
  }

  private ClientException bad(String reason) {
    return new ClientException(
        file
            + " is not in the format of "
            + example
            + System.lineSeparator()
            + reason.replaceAll(" \\([^(]*\\[Source: .*", ""));
  }
}
