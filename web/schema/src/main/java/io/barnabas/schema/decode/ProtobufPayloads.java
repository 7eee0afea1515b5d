package io.barnabas.schema.decode;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.protobuf.MessageIndexes;
import io.barnabas.schema.protobuf.ProtoFile;
import io.barnabas.schema.value.ProtobufDecoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines a payload's message type within a Protobuf file, and decodes the payload. */
final class ProtobufPayloads implements PayloadDecoder {
  private static final int MAX_CANDIDATES = 32;

  private final ProtoFile source;

  /** The message types to try for payloads without indexes, in file order. */
  private final List<Descriptor> candidates;

  /** Null for a file without messages. */
  private final @Nullable ProtobufDecoder decoder;

  ProtobufPayloads(ProtoFile source) {
    this.source = source;
    this.candidates =
        withNested(source.descriptor().getMessageTypes()).limit(MAX_CANDIDATES).toList();
    this.decoder = candidates.isEmpty() ? null : new ProtobufDecoder(candidates.getFirst());
  }

  private static Stream<Descriptor> withNested(List<Descriptor> types) {
    return types.stream()
        .filter(type -> !type.getOptions().getMapEntry())
        .flatMap(type -> Stream.concat(Stream.of(type), withNested(type.getNestedTypes())));
  }

  @Override
  public byte[] jsonOf(Framed payload) throws IOException {
    return decoder().read(typed(payload));
  }

  @Override
  public byte[] replace(Framed original, JsonNode value, EncodingBudget budget)
      throws IOException, EncodingException {
    return decoder().replace(original.body(), typed(original), value, budget);
  }

  private ProtobufDecoder decoder() throws IOException {
    if (decoder == null) {
      throw new IOException("the schema has no message");
    }
    return decoder;
  }

  private ProtobufDecoder.Typed typed(Framed payload) throws IOException {
    ByteBuffer body = payload.body().duplicate();
    ByteBuffer header = payload.headerIndexes();
    MessageIndexes indexes =
        MessageIndexes.takeIf(
            header == null ? body : header.duplicate(), it -> !it.inDeclared(source).isEmpty());
    return new ProtobufDecoder.Typed(
        indexes == null ? firstThatFits(body) : indexed(indexes, body), body);
  }

  /**
   * Prefers the message that the Java deserializer would choose. Other clients count map entries
   * differently, so if that message is unknown or does not match, the payload's fields decide.
   */
  private Descriptor indexed(MessageIndexes indexes, ByteBuffer body) throws IOException {
    Optional<Descriptor> declared = source.messageAt(indexes.path());
    List<Descriptor> types = indexes.inDeclared(source);
    if (types.isEmpty()) {
      throw new IOException("it has no message at " + indexes.path());
    }
    if (types.size() == 1) {
      return types.getFirst();
    }
    boolean fitsFirst = hasAllFields(types.getFirst(), body);
    if (fitsFirst && declared.isPresent()) {
      return declared.get();
    }
    if (fitsFirst == hasAllFields(types.getLast(), body)) {
      throw new IOException(
          "the message at %s is %s or %s, as clients count maps differently"
              .formatted(
                  indexes.path(), types.getFirst().getFullName(), types.getLast().getFullName()));
    }
    return fitsFirst ? types.getFirst() : types.getLast();
  }

  /**
   * Picks the first message type that has all of the payload's fields. The right type must have
   * them all, because this is the writer's schema.
   */
  private Descriptor firstThatFits(ByteBuffer body) throws IOException {
    for (Descriptor type : candidates) {
      if (hasAllFields(type, body)) {
        return type;
      }
    }
    throw new IOException("there are no message indexes, and no message has these fields");
  }

  private static boolean hasAllFields(Descriptor type, ByteBuffer body) throws IOException {
    CodedInputStream in = CodedInputStream.newInstance(body.duplicate());
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (!takes(type, tag) || !in.skipField(tag)) {
        return false;
      }
    }
    return true;
  }

  private static boolean takes(Descriptor type, int tag) {
    FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
    if (field == null) {
      return type.isExtensionNumber(WireFormat.getTagFieldNumber(tag));
    }
    int wireType = WireFormat.getTagWireType(tag);
    return wireType == field.getLiteType().getWireType()
        || (field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED);
  }
}
