package io.barnabas.schema.value;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import io.barnabas.schema.protobuf.MessageIndexes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads values by a Protobuf message, with or without the number of a registry before them. Fields
 * are named as in the schema.
 */
public final class ProtobufDecoder implements ValueDecoder {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Descriptor type;

  /** All that the schema's files have, by their full names. */
  private final Map<String, Descriptor> known = new HashMap<>();

  /** Reads messages of that type, or of the one in its file that a registry's header names. */
  public ProtobufDecoder(Descriptor type) {
    this.type = type;
    learn(type.getFile(), new HashSet<>());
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
        built.getMessageTypes().forEach(this::learn);
        if (!file.getPackage().equals("google.protobuf")) {
          types.addAll(built.getMessageTypes());
        }
      }
    } catch (DescriptorValidationException e) {
      throw new IOException("this schema is not complete: " + e.getMessage(), e);
    }
    Descriptor wanted =
        message.isEmpty() && types.size() == 1 ? types.getFirst() : known.get(message);
    if (wanted == null) {
      throw new IOException(
          "name one of its messages: "
              + String.join(", ", types.stream().map(Descriptor::getFullName).toList()));
    }
    this.type = wanted;
  }

  private void learn(FileDescriptor file, Set<String> seen) {
    if (seen.add(file.getName())) {
      file.getMessageTypes().forEach(this::learn);
      file.getDependencies().forEach(imported -> learn(imported, seen));
    }
  }

  private void learn(Descriptor message) {
    known.put(message.getFullName(), message);
    message.getNestedTypes().forEach(this::learn);
  }

  @Override
  public byte[] jsonOf(ByteBuffer value) throws IOException {
    // No Protobuf message begins with a zero: there is no field of that number.
    if (!Framing.isOn(value)) {
      return read(type, value);
    }
    ByteBuffer body = Framing.without(value);
    MessageIndexes indexes = MessageIndexes.take(body, type.getFile());
    List<Descriptor> indexed = indexes == null ? List.of() : indexes.in(type.getFile());
    return read(indexed.isEmpty() ? type : indexed.getFirst(), body);
  }

  /** Reads a message of one of the schema's types, with nothing before it. */
  public byte[] read(Descriptor written, ByteBuffer message) throws IOException {
    try {
      return JSON.writeValueAsBytes(
          new ProtobufJson(known, new DecodedSize())
              .read(written, UnsafeByteOperations.unsafeWrap(message.duplicate()), 0));
    } catch (RuntimeException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }
}
