package io.barnabas.console.registry;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.observability.status.Permit;
import io.barnabas.schema.SchemaCatalog;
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
      byte[] encoded =
          TypedValue.encode(text, new PayloadEncoder(catalog.parse(latest.text()))::encode);
      return Optional.of(ByteBuffer.wrap(PayloadEncoder.framed(latest.id(), encoded)));
    } catch (EncodingException e) {
      throw TypedValue.misfit("the schema of " + subject, e);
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
}
