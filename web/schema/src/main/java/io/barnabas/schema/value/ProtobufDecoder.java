package io.barnabas.schema.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import io.barnabas.schema.encode.EncodingBudget;
import io.barnabas.schema.encode.EncodingException;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.encode.WellKnownTypes;
import io.barnabas.schema.protobuf.MessageIndexes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads values by a Protobuf message, with or without the number of a registry before them. Fields
 * are named as in the schema.
 */
public final class ProtobufDecoder implements ValueDecoder {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Descriptor type;

  /** All that the schema's files have, by their full names. */
  private final Map<String, Descriptor> known;

  /** Reads messages of that type, or of the one in its file that a registry's header names. */
  public ProtobufDecoder(Descriptor type) {
    this.type = type;
    this.known = PayloadEncoder.messagesOf(List.of(type.getFile()));
  }

  /**
   * Reads the schema, as {@code protoc --include_imports --descriptor_set_out} writes it.
   *
   * @param message its full name; empty where there is only one
   * @throws IOException if the schema is none, or has no such message
   */
  public ProtobufDecoder(byte[] schema, String message) throws IOException {
    List<Descriptor> types = new ArrayList<>();
    Map<String, FileDescriptor> files = new LinkedHashMap<>();
    try {
      for (FileDescriptorProto file : FileDescriptorSet.parseFrom(schema).getFileList()) {
        FileDescriptor[] imports =
            files.entrySet().stream()
                .filter(built -> file.getDependencyList().contains(built.getKey()))
                .map(Map.Entry::getValue)
                .toArray(FileDescriptor[]::new);
        FileDescriptor built = FileDescriptor.buildFrom(file, imports);
        files.put(file.getName(), built);
        if (!file.getPackage().equals("google.protobuf")) {
          types.addAll(built.getMessageTypes());
        }
      }
    } catch (DescriptorValidationException e) {
      throw new IOException("this schema is not complete: " + e.getMessage(), e);
    }
    known = PayloadEncoder.messagesOf(files.values());
    Descriptor wanted =
        message.isEmpty() && types.size() == 1 ? types.getFirst() : known.get(message);
    if (wanted == null) {
      throw new IOException(
          "name one of its messages: "
              + String.join(", ", types.stream().map(Descriptor::getFullName).toList()));
    }
    this.type = wanted;
  }

  /** A message, and the type that its header names. */
  public record Typed(Descriptor type, ByteBuffer body) {}

  private Typed typed(ByteBuffer value) {
    // No Protobuf message begins with a zero: there is no field of that number.
    if (!Framing.isOn(value)) {
      return new Typed(type, value);
    }
    ByteBuffer body = Framing.without(value);
    MessageIndexes indexes = MessageIndexes.take(body, type.getFile());
    List<Descriptor> indexed = indexes == null ? List.of() : indexes.in(type.getFile());
    return new Typed(indexed.isEmpty() ? type : indexed.getFirst(), body);
  }

  @Override
  public byte[] jsonOf(ByteBuffer value) throws IOException {
    return read(typed(value));
  }

  @Override
  public byte[] replace(ByteBuffer original, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    return replace(original, typed(original), value, budget);
  }

  public byte[] replace(ByteBuffer whole, Typed original, JsonNode value, EncodingBudget budget)
      throws EncodingException {
    return Framing.replace(
        whole, original.body(), PayloadEncoder.encode(original.type(), known, value, budget));
  }

  /**
   * Reads a message of one of the schema's types. It is named if its fields alone would mean
   * another.
   */
  public byte[] read(Typed message) throws IOException {
    Descriptor written = message.type();
    try {
      Object json =
          new ProtobufJson(known, new DecodedSize())
              .read(written, UnsafeByteOperations.unsafeWrap(message.body().duplicate()), 0);
      boolean isKnown =
          written.equals(type)
              || (!WellKnownTypes.hasOwnForm(written)
                  && json instanceof Map<?, ?> fields
                  && PayloadEncoder.isImpliedBy(
                      written, fields.keySet().stream().map(String::valueOf).toList()));
      return JSON.writeValueAsBytes(
          isKnown ? json : ProtobufJson.named(written.getFullName(), written, json));
    } catch (RuntimeException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }
}
