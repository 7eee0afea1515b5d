package io.barnabas.console.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.UnsafeByteOperations;
import io.barnabas.console.web.Json;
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
    boolean isFramed = Framing.isOn(value);
    ByteString bytes =
        UnsafeByteOperations.unsafeWrap(isFramed ? Framing.without(value) : value.duplicate());
    CodedInputStream header = bytes.newCodedInput();
    Descriptor written = isFramed ? indexed(header) : type;
    try {
      Object json =
          new ProtobufJson(known, new DecodedSize())
              .read(written, bytes.substring(header.getTotalBytesRead()), 0);
      return json == null ? "null".getBytes(UTF_8) : Json.bytes(json);
    } catch (RuntimeException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Follows the indexes of messages within the file; none stand for its first message. */
  private Descriptor indexed(CodedInputStream header) throws IOException {
    List<Descriptor> choices = type.getFile().getMessageTypes();
    Descriptor found = choices.getFirst();
    for (int left = header.readSInt32(); left > 0; left--) {
      int index = header.readSInt32();
      boolean exists = index >= 0 && index < choices.size();
      found = exists ? choices.get(index) : type;
      choices = exists ? found.getNestedTypes() : List.of();
    }
    return found;
  }
}
