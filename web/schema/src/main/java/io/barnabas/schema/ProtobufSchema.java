package io.barnabas.schema;

import com.google.protobuf.Descriptors.FileDescriptor;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.protobuf.ProtoFile;
import io.barnabas.schema.protobuf.ProtobufComparison;
import io.barnabas.schema.protobuf.ProtobufParser;
import java.util.List;

/** A Protobuf file. Its canonical form is text, in which every message keeps its index. */
public final class ProtobufSchema implements ParsedSchema {
  private final ProtoFile file;
  private final SchemaText canonical;
  private final SchemaText normalized;
  private final long heapBytes;

  ProtobufSchema(Sources sources, boolean strict) throws InvalidSchemaException {
    file = ProtobufParser.read(sources.text(), sources.referenced(), strict);
    canonical = sources.canonical(file.canonical());
    normalized = sources.normalized(file.normalized());
    heapBytes = 1000 + 6 * sources.characters() + file.heapBytes();
  }

  /**
   * The descriptor in protoc's layout, in which each map's entry type is one of the nested
   * messages.
   */
  public FileDescriptor descriptor() {
    return file.descriptor();
  }

  /** The parsed file, with details that the descriptor lacks. */
  public ProtoFile file() {
    return file;
  }

  @Override
  public String source() {
    return file.source();
  }

  @Override
  public SchemaText canonical() {
    return canonical;
  }

  @Override
  public SchemaText normalized() {
    return normalized;
  }

  /** Confluent prints oneofs after the other fields. */
  @Override
  public boolean mayBeStoredAs(ParsedSchema stored) {
    return stored instanceof ProtobufSchema other
        && normalized.equals(other.normalized)
        && file.withOneofsLast().equals(other.file.withOneofsLast());
  }

  @Override
  public boolean mayBeNormalizedAs(ParsedSchema stored) {
    return stored instanceof ProtobufSchema other
        && normalized.references().equals(other.normalized.references())
        && file.isNormalizedAlike(other.file);
  }

  @Override
  public int[] matchHashes() {
    return new int[] {
      file.flattened().orElse(normalized.schema()).hashCode() + normalized.references().hashCode(),
      normalized.schema().hashCode() + normalized.references().hashCode()
    };
  }

  /** The format {@code serialized} is the file's descriptor in Base64. */
  @Override
  public String formatted(String format) {
    return format.equalsIgnoreCase("serialized") ? file.serialized() : canonical.schema();
  }

  @Override
  public List<String> whyCannotRead(ParsedSchema writer) {
    return writer instanceof ProtobufSchema other
        ? ProtobufComparison.whyCannotRead(descriptor(), other.descriptor())
        : SchemaParser.differentTypes(this, writer);
  }

  @Override
  public long heapBytes() {
    return heapBytes;
  }
}
