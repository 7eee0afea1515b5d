package io.barnabas.console.schema;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.protobuf.ProtoFile;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * A {@code .proto} file that a user assigns to a topic. It is stored as a descriptor set, like
 * protoc's output.
 */
record ProtoText(FileDescriptor file) {
  /**
   * @throws IOException if it is invalid, or imports more than the standard files
   */
  static ProtoText parse(String text) throws IOException {
    try {
      SchemaText schema = new SchemaText(SchemaType.PROTOBUF, text, List.of());
      ProtoFile parsed =
          ((ProtobufSchema) SchemaParser.parse(schema, ReferenceResolver.NONE)).file();
      if (!parsed.missingImports().isEmpty()) {
        throw new InvalidSchemaException(
            "it imports more than the standard files: "
                + String.join(", ", new TreeSet<>(parsed.missingImports())));
      }
      return new ProtoText(parsed.descriptor());
    } catch (InvalidSchemaException e) {
      throw new IOException("invalid or incomplete .proto file: " + e.getMessage(), e);
    }
  }

  static boolean isDescriptorSet(byte[] bytes) {
    try {
      FileDescriptorSet set = FileDescriptorSet.parseFrom(bytes);
      return set.getFileList().stream().anyMatch(file -> file.getMessageTypeCount() > 0);
    } catch (InvalidProtocolBufferException _) {
      return false;
    }
  }

  /** The message type that the user named, or else the file's only message type. */
  String message(String named) throws IOException {
    List<Descriptor> types = file.getMessageTypes();
    if (types.isEmpty()) {
      throw new IOException("this .proto file has no message");
    }
    return named.isEmpty() && types.size() == 1 ? types.getFirst().getFullName() : named;
  }

  byte[] descriptorSet() {
    Map<String, FileDescriptorProto> files = new LinkedHashMap<>();
    addImportsFirst(file, files);
    return FileDescriptorSet.newBuilder().addAllFile(files.values()).build().toByteArray();
  }

  private static void addImportsFirst(FileDescriptor file, Map<String, FileDescriptorProto> files) {
    if (!files.containsKey(file.getName())) {
      file.getDependencies().forEach(imported -> addImportsFirst(imported, files));
      files.put(file.getName(), file.toProto());
    }
  }
}
