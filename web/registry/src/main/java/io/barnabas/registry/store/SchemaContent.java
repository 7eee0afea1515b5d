package io.barnabas.registry.store;

import static io.barnabas.environment.StateMemory.bytesOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.UUID;

/**
 * The content that a schema id identifies. Equal contents share an id.
 *
 * @param metadata a JSON object with sorted keys; empty for none
 * @param ruleSet in the same form as {@code metadata}; the registry only stores rules, and clients
 *     run them
 */
public record SchemaContent(SchemaText text, String metadata, String ruleSet) {
  private static final int REFERENCE_BYTES = 320;

  /** The MD5 hash of all parts. It is used for lookups only, never as proof of equality. */
  UUID guid() {
    MessageDigest digest = digestOfText();
    digest.update(metadata.getBytes(UTF_8));
    digest.update(ruleSet.getBytes(UTF_8));
    return uuid(digest.digest());
  }

  /**
   * The GUID that Confluent computes. It equals {@link #guid} unless there is metadata or a rule
   * set.
   */
  UUID foreignGuid() {
    return foreignGuid(false, false);
  }

  /**
   * Confluent's GUID for a record whose metadata or rule set may be present but empty, which
   * changes the hash.
   */
  UUID foreignGuid(boolean hasMetadata, boolean hasRuleSet) {
    ContractHash hash = new ContractHash(digestOfText());
    if (hasMetadata || !metadata.isEmpty()) {
      hash.addMetadata(StoredJson.object(metadata));
    }
    if (hasRuleSet || !ruleSet.isEmpty()) {
      hash.addRuleSet(StoredJson.object(ruleSet));
    }
    return uuid(hash.digest().digest());
  }

  boolean hasContract() {
    return !metadata.isEmpty() || !ruleSet.isEmpty();
  }

  static UUID uuid(byte[] md5) {
    if (md5.length != 2 * Long.BYTES) {
      throw new IllegalArgumentException("md5 must have 16 bytes");
    }
    ByteBuffer hash = ByteBuffer.wrap(md5);
    return new UUID(hash.getLong(), hash.getLong());
  }

  private MessageDigest digestOfText() {
    MessageDigest digest = md5();
    digest.update(text.schema().getBytes(UTF_8));
    for (SchemaReference reference : text.references()) {
      digest.update(reference.name().getBytes(UTF_8));
      digest.update(reference.subject().getBytes(UTF_8));
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(reference.version()).array());
    }
    return digest;
  }

  private static MessageDigest md5() {
    try {
      return MessageDigest.getInstance("MD5");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has MD5", e);
    }
  }

  /** One of the metadata's {@code properties}. */
  public Optional<String> property(String name) {
    return metadata.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(
            StoredJson.object(metadata).path("properties").path(name).textValue());
  }

  long heapBytes() {
    long bytes = bytesOf(text.schema()) + bytesOf(metadata) + bytesOf(ruleSet);
    for (SchemaReference reference : text.references()) {
      bytes += REFERENCE_BYTES + bytesOf(reference.name()) + bytesOf(reference.subject());
    }
    return bytes;
  }
}
