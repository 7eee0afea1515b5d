package io.barnabas.console.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.observability.status.Permit;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Encodes what a person has typed with the latest schema of a subject, as a serializer would. */
public record SubjectEncoder(ShownRegistry registry, Permit permit) {
  /**
   * Returns the bytes in Confluent's wire format, or empty if the subject does not exist.
   *
   * @throws BadRequestException if the text does not match the schema, or the schema can't be read
   */
  public Optional<ByteBuffer> encode(String subject, String text) {
    requireSeen(subject);
    try {
      SchemaCatalog catalog = registry.catalog();
      String target = requireSeen(catalog.targetOf(subject));
      List<Integer> versions = catalog.versions(target);
      if (versions.isEmpty()) {
        return Optional.empty();
      }
      SchemaCatalog.Version latest =
          catalog
              .version(target, versions.getLast())
              .orElseThrow(() -> new IOException("its latest version was just deleted"));
      byte[] encoded = encode(new PayloadEncoder(catalog.parse(latest.text())), text);
      return Optional.of(ByteBuffer.wrap(PayloadEncoder.framed(latest.id(), encoded)));
    } catch (EncodingException e) {
      throw new BadRequestException(
          "nothing was sent: the text does not fit the schema of %s: %s"
              .formatted(subject, e.getMessage()));
    } catch (IOException | InvalidSchemaException e) {
      throw new BadRequestException(
          "nothing was sent: the schema of %s can't be read: %s. Plain text needs none"
              .formatted(subject, e.getMessage()));
    }
  }

  /** Whether the subject has a version. */
  public boolean exists(String subject) {
    try {
      SchemaCatalog catalog = registry.catalog();
      return !catalog.versions(catalog.targetOf(subject)).isEmpty();
    } catch (IOException e) {
      throw new BadRequestException(
          "nothing was sent: the schema registry can't tell whether %s exists: %s. Plain text needs no registry"
              .formatted(subject, e.getMessage()));
    }
  }

  private String requireSeen(String subject) {
    if (!Subjects.isSeen(subject, permit)) {
      throw new BadRequestException("the subject " + subject + " needs DESCRIBE on its topic");
    }
    return subject;
  }

  /** Accepts a string without quotes, even if it looks like a number. */
  private static byte[] encode(PayloadEncoder encoder, String text) throws EncodingException {
    JsonNode json;
    try {
      json = Json.read(text.getBytes(UTF_8), JsonNode.class);
    } catch (BadRequestException _) {
      if (text.strip().startsWith("{") || text.strip().startsWith("[")) {
        throw new BadRequestException("nothing was sent: the text is not valid JSON");
      }
      json = TextNode.valueOf(text);
    }
    try {
      return encoder.encode(json, new EncodingBudget(ConsoleMemory.MESSAGE_BYTES));
    } catch (EncodingException e) {
      if (!json.isNumber() && !json.isBoolean()) {
        throw e;
      }
      return encoder.encode(
          TextNode.valueOf(text), new EncodingBudget(ConsoleMemory.MESSAGE_BYTES));
    }
  }
}
