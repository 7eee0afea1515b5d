package io.barnabas.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds a file and its imports, each from text or from a descriptor in Base64. */
public final class ProtobufParser {
  /** A placeholder file name, because the registry stores none. Clients replace it. */
  private static final String NAME = "default";

  private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/\\r\\n]++={0,2}");

  private record Built(FileDescriptor file, MapEntries entries) {}

  private final Map<String, String> referenced;
  private final Set<String> missing = new TreeSet<>();
  private final Map<String, FileDescriptor> built = new HashMap<>();
  private final Set<String> importing = new HashSet<>();
  private final ProtoSize importsSize = new ProtoSize();

  private ProtobufParser(Map<String, String> referenced) {
    this.referenced = referenced;
  }

  /** If {@code strict}, the file must also obey the rules that do not matter for reading data. */
  public static ProtoFile read(String text, Map<String, String> referenced, boolean strict)
      throws InvalidSchemaException {
    try {
      return new ProtobufParser(referenced).read(text, strict);
    } catch (RuntimeException e) {
      throw invalid(e);
    }
  }

  private ProtoFile read(String text, boolean strict) throws InvalidSchemaException {
    ProtoSize size = new ProtoSize();
    Built built = build(NAME, text, size, strict);
    FileDescriptor file = built.file();
    String canonical = ProtoPrinter.canonical(file, built.entries());
    if (!canonical.equals(text)) {
      // Parse the canonical text too, so that all forms of a schema yield the same descriptor.
      file = build(NAME, canonical, new ProtoSize(), strict).file();
    }
    long heapBytes = importsSize.heapBytes() + size.heapBytes() + 4L * canonical.length();
    return new ProtoFile(file, built.entries(), text, canonical, missing, heapBytes);
  }

  static boolean hasDefaultName(String serialized) {
    try {
      return deserialize(serialized).getName().equals(NAME);
    } catch (InvalidSchemaException _) {
      return false;
    }
  }

  static boolean isSerialized(String text) {
    return BASE64.matcher(text.strip()).matches() && !text.stripLeading().startsWith("//");
  }

  private Built build(String name, String text, ProtoSize size, boolean strict)
      throws InvalidSchemaException {
    if (text.isBlank()) {
      throw new InvalidSchemaException("The schema is empty");
    }
    boolean serialized = isSerialized(text);
    FileDescriptorProto proto =
        (serialized ? deserialize(text) : ProtoText.read(text)).toBuilder().setName(name).build();
    size.add(proto);
    FileDescriptor[] imports = new FileDescriptor[proto.getDependencyCount()];
    for (int i = 0; i < imports.length; i++) {
      imports[i] = imported(proto.getDependency(i));
    }
    try {
      FileDescriptor draft = FileDescriptor.buildFrom(proto, imports);
      FileDescriptor file =
          serialized ? draft : FileDescriptor.buildFrom(ProtoLinker.link(draft, strict), imports);
      ProtoRules.check(file, strict);
      // In the draft of a text, only implied entries have map_entry set; explicit options are not
      // interpreted yet.
      Set<String> implied =
          ProtoRules.messages(draft).stream()
              .filter(it -> !serialized && MapEntries.isEntry(it))
              .map(Descriptor::getFullName)
              .collect(Collectors.toSet());
      return new Built(file, MapEntries.of(file, it -> !implied.contains(it.getFullName())));
    } catch (DescriptorValidationException e) {
      throw missing.isEmpty()
          ? invalid(e)
          : new InvalidSchemaException(
              "%s The import \"%s\" is neither a standard file nor the name of a reference"
                  .formatted(invalid(e).getMessage(), String.join("\", \"", missing)));
    }
  }

  /**
   * Treats an unknown import as an empty file, because files that only define options are rarely
   * registered.
   */
  private FileDescriptor imported(String path) throws InvalidSchemaException {
    FileDescriptor known = StandardImports.compiled(path).orElse(built.get(path));
    if (known != null) {
      return known;
    }
    String text =
        Optional.ofNullable(referenced.get(path)).or(() -> StandardImports.text(path)).orElse(null);
    if (text == null) {
      missing.add(path);
      text = "syntax = \"proto3\";";
    }
    if (!importing.add(path)) {
      throw new InvalidSchemaException("The import \"" + path + "\" is cyclic");
    }
    Limits.check(importing.size(), Limits.MAX_REFERENCE_DEPTH, "nested imports");
    try {
      FileDescriptor file = build(path, text, importsSize, false).file();
      built.put(path, file);
      importing.remove(path);
      return file;
    } catch (InvalidSchemaException e) {
      throw e.inReference(path);
    } catch (RuntimeException e) {
      throw invalid(e).inReference(path);
    }
  }

  private static FileDescriptorProto deserialize(String text) throws InvalidSchemaException {
    FileDescriptorProto file;
    try {
      file = FileDescriptorProto.parseFrom(Base64.getMimeDecoder().decode(text));
    } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
      throw new InvalidSchemaException(
          "The schema is neither Protobuf text nor a descriptor in Base64: " + e.getMessage());
    }
    if (file.hasEdition() || file.getSyntax().equals("editions")) {
      throw ProtoRules.editions();
    }
    if (!Set.of("", "proto2", "proto3").contains(file.getSyntax())) {
      throw new InvalidSchemaException("Unknown Protobuf syntax \"" + file.getSyntax() + "\"");
    }
    if (!file.getUnknownFields().asMap().isEmpty() || file.getAllFields().isEmpty()) {
      throw new InvalidSchemaException(
          "The schema is neither Protobuf text nor a descriptor in Base64");
    }
    if (!withoutTextOptions(file).equals(file)) {
      throw new InvalidSchemaException(
          "The descriptor has uninterpreted options: compile it with protoc");
    }
    return file.toBuilder().clearSourceCodeInfo().build();
  }

  /** Omits the options that no import defines: they have no encoding, and clients reject them. */
  static String serialize(FileDescriptorProto file) {
    return Base64.getEncoder().encodeToString(withoutTextOptions(file).toByteArray());
  }

  private static Message withoutTextOptions(Message message) {
    Message.Builder copy = message.toBuilder();
    for (Map.Entry<FieldDescriptor, Object> member : message.getAllFields().entrySet()) {
      FieldDescriptor field = member.getKey();
      if (field.getName().equals("uninterpreted_option")) {
        copy.clearField(field);
      } else if (member.getValue() instanceof Message inner) {
        copy.setField(field, withoutTextOptions(inner));
      } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
        copy.clearField(field);
        for (Object inner : (List<?>) member.getValue()) {
          copy.addRepeatedField(field, withoutTextOptions((Message) inner));
        }
      }
    }
    return copy.buildPartial();
  }

  /**
   * The libraries throw many different exception types for bad input. Wire's column numbers are
   * dropped, because they refer to the preprocessed text.
   */
  private static InvalidSchemaException invalid(Exception e) {
    String message = String.valueOf(e.getMessage()).replaceAll("\\bline:(\\d+):\\d+", "line $1");
    return new InvalidSchemaException("Invalid Protobuf schema: " + message);
  }
}
