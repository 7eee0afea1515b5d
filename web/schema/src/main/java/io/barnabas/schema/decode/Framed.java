package io.barnabas.schema.decode;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A key or value in Confluent's wire format. The schema id is magic byte 0 and a 4-byte id, either
 * before the payload or in a header. A header may instead have magic byte 1 and a 16-byte GUID.
 *
 * @param body the payload without the id, but still with any Protobuf message indexes
 * @param headerIndexes the bytes after the id in the header; null if the id was not in a header
 */
public record Framed(SchemaId id, ByteBuffer body, @Nullable ByteBuffer headerIndexes) {
  public static final String KEY_HEADER = "__key_schema_id";
  public static final String VALUE_HEADER = "__value_schema_id";

  private static final int ID_BYTES = 1 + Integer.BYTES;
  private static final int GUID_BYTES = 1 + 2 * Long.BYTES;

  /**
   * Returns empty if there is no schema id. Arbitrary binary data may appear to have one. Does not
   * change the buffers' positions.
   *
   * @param header the value of the last {@link #KEY_HEADER} or {@link #VALUE_HEADER}, if any
   */
  public static Optional<Framed> of(ByteBuffer payload, @Nullable ByteBuffer header) {
    if (header != null && hasGuid(header)) {
      UUID guid = new UUID(header.slice().getLong(1), header.slice().getLong(1 + Long.BYTES));
      return Optional.of(
          new Framed(new SchemaId.Guid(guid), payload.slice(), after(GUID_BYTES, header)));
    }
    if (header != null && hasId(header)) {
      return Optional.of(new Framed(idOf(header), payload.slice(), after(ID_BYTES, header)));
    }
    return hasId(payload)
        ? Optional.of(new Framed(idOf(payload), after(ID_BYTES, payload), null))
        : Optional.empty();
  }

  private static boolean hasGuid(ByteBuffer bytes) {
    return bytes.remaining() >= GUID_BYTES && bytes.get(bytes.position()) == 1;
  }

  /** Ids start at 1. Rejecting 0 keeps small numeric keys from being mistaken for schema ids. */
  private static boolean hasId(ByteBuffer bytes) {
    return bytes.remaining() >= ID_BYTES
        && bytes.get(bytes.position()) == 0
        && idOf(bytes).id() > 0;
  }

  private static SchemaId.Numeric idOf(ByteBuffer bytes) {
    return new SchemaId.Numeric(bytes.slice().getInt(1));
  }

  private static ByteBuffer after(int skipped, ByteBuffer bytes) {
    return bytes.slice(bytes.position() + skipped, bytes.remaining() - skipped);
  }
}
