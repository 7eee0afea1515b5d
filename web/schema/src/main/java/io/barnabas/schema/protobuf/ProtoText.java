package io.barnabas.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.ExtensionsElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.ReservedElement;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kotlin.ranges.IntRange;

/**
 * Turns the text of a file into a descriptor as protoc lays it out, but with names and options not
 * yet resolved. Wire's own encoder would lose reserved ranges and the order of map entries.
 */
final class ProtoText {
  static final int MAX_FIELD_NUMBER = (1 << 29) - 1;
  private static final Comparator<Location> IN_TEXT =
      Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);
  private static final Map<String, FieldDescriptorProto.Type> SCALARS =
      EnumSet.complementOf(
              EnumSet.of(
                  FieldDescriptorProto.Type.TYPE_MESSAGE,
                  FieldDescriptorProto.Type.TYPE_ENUM,
                  FieldDescriptorProto.Type.TYPE_GROUP))
          .stream()
          .collect(
              Collectors.toMap(
                  type -> type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT),
                  type -> type));

  private final boolean proto3;

  private ProtoText(boolean proto3) {
    this.proto3 = proto3;
  }

  static FileDescriptorProto read(String text) throws InvalidSchemaException {
    ProtoFileElement file =
        ProtoParser.Companion.parse(Location.get("line"), ProtoTokens.prepare(text));
    return new ProtoText(file.getSyntax() == Syntax.PROTO_3).file(file);
  }

  private FileDescriptorProto file(ProtoFileElement element) {
    FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
    if (proto3) {
      file.setSyntax("proto3");
    }
    if (element.getPackageName() != null) {
      file.setPackage(element.getPackageName());
    }
    element.getImports().forEach(path -> addImport(file, path));
    element.getPublicImports().forEach(path -> file.addPublicDependency(addImport(file, path)));
    element.getWeakImports().forEach(path -> file.addWeakDependency(addImport(file, path)));
    OptionText.read(
        element.getOptions(), option -> file.getOptionsBuilder().addUninterpretedOption(option));
    for (TypeElement type : element.getTypes()) {
      if (type instanceof MessageElement message) {
        file.addMessageType(message(message));
      } else {
        file.addEnumType(enumeration((EnumElement) type));
      }
    }
    element.getServices().forEach(service -> file.addService(service(service)));
    return file.addAllExtension(extensions(element.getExtendDeclarations())).build();
  }

  private static int addImport(FileDescriptorProto.Builder file, String path) {
    return file.addDependencyBytes(ProtoTokens.bytes(path)).getDependencyCount() - 1;
  }

  private DescriptorProto message(MessageElement element) {
    DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(element.getName());
    OptionText.read(
        element.getOptions(), option -> message.getOptionsBuilder().addUninterpretedOption(option));
    Map<Location, DescriptorProto> nested = new TreeMap<>(IN_TEXT);
    for (TypeElement type : element.getNestedTypes()) {
      if (type instanceof MessageElement inner) {
        nested.put(inner.getLocation(), message(inner));
      } else {
        message.addEnumType(enumeration((EnumElement) type));
      }
    }
    Map<Location, FieldDescriptorProto.Builder> fields = new TreeMap<>(IN_TEXT);
    for (FieldElement field : element.getFields()) {
      fields.put(field.getLocation(), field(field));
      if (field.getType().startsWith("map<")) {
        nested.put(field.getLocation(), mapEntry(field));
      }
    }
    for (OneOfElement oneof : element.getOneOfs()) {
      int index = message.getOneofDeclCount();
      var declared = message.addOneofDeclBuilder().setName(oneof.getName());
      OptionText.read(
          oneof.getOptions(),
          option -> declared.getOptionsBuilder().addUninterpretedOption(option));
      oneof
          .getFields()
          .forEach(field -> fields.put(field.getLocation(), field(field).setOneofIndex(index)));
    }
    addFields(message, fields.values());
    addRanges(message, element);
    return message
        .addAllNestedType(nested.values())
        .addAllExtension(extensions(element.getExtendDeclarations()))
        .build();
  }

  /** Gives each proto3 optional field a synthetic oneof, named the way protoc names it. */
  private static void addFields(
      DescriptorProto.Builder message, Collection<FieldDescriptorProto.Builder> fields) {
    Set<String> names = new HashSet<>();
    fields.forEach(field -> names.add(field.getName()));
    message.getOneofDeclList().forEach(oneof -> names.add(oneof.getName()));
    for (FieldDescriptorProto.Builder field : fields) {
      if (field.getProto3Optional()) {
        String name = field.getName().startsWith("_") ? field.getName() : "_" + field.getName();
        while (!names.add(name)) {
          name = "X" + name;
        }
        field.setOneofIndex(message.getOneofDeclCount());
        message.addOneofDeclBuilder().setName(name);
      }
      message.addField(field);
    }
  }

  private static void addRanges(DescriptorProto.Builder message, MessageElement element) {
    for (ReservedElement reserved : element.getReserveds()) {
      for (Object value : reserved.getValues()) {
        if (value instanceof String name) {
          message.addReservedNameBytes(ProtoTokens.bytes(name));
        } else {
          message.addReservedRangeBuilder().setStart(first(value)).setEnd(last(value) + 1);
        }
      }
    }
    for (ExtensionsElement extensions : element.getExtensions()) {
      if (extensions.getValues().size() > 10 && !extensions.getOptions().isEmpty()) {
        throw new IllegalArgumentException(
            element.getName() + " exceeds the limit of 10 extension ranges with shared options");
      }
      List<UninterpretedOption> options = new ArrayList<>();
      OptionText.read(extensions.getOptions(), options::add);
      for (Object value : extensions.getValues()) {
        var range =
            message.addExtensionRangeBuilder().setStart(first(value)).setEnd(last(value) + 1);
        if (!options.isEmpty()) {
          range.getOptionsBuilder().addAllUninterpretedOption(options);
        }
      }
    }
  }

  private FieldDescriptorProto.Builder field(FieldElement element) {
    boolean isMap = element.getType().startsWith("map<");
    var field =
        field(
            element.getName(),
            element.getTag(),
            isMap ? entryName(element.getName()) : element.getType());
    if (isMap || element.getLabel() == Field.Label.REPEATED) {
      field.setLabel(Label.LABEL_REPEATED);
    } else if (element.getLabel() == Field.Label.REQUIRED) {
      field.setLabel(Label.LABEL_REQUIRED);
    } else if (element.getLabel() == Field.Label.OPTIONAL && proto3) {
      field.setProto3Optional(true);
    }
    if (element.getDefaultValue() != null) {
      ByteString value = ProtoTokens.bytes(element.getDefaultValue());
      field.setDefaultValue(
          field.getType() == FieldDescriptorProto.Type.TYPE_BYTES
              ? TextFormat.escapeBytes(value)
              : value.toStringUtf8());
    }
    if (element.getJsonName() != null) {
      field.setJsonNameBytes(ProtoTokens.bytes(element.getJsonName()));
    }
    OptionText.read(
        element.getOptions(), option -> field.getOptionsBuilder().addUninterpretedOption(option));
    return field;
  }

  private static FieldDescriptorProto.Builder field(String name, int number, String type) {
    var field =
        FieldDescriptorProto.newBuilder()
            .setName(name)
            .setNumber(number)
            .setLabel(Label.LABEL_OPTIONAL);
    return SCALARS.containsKey(type) ? field.setType(SCALARS.get(type)) : field.setTypeName(type);
  }

  private static DescriptorProto mapEntry(FieldElement field) {
    String type = field.getType();
    int comma = type.indexOf(',');
    DescriptorProto.Builder entry =
        DescriptorProto.newBuilder().setName(entryName(field.getName()));
    entry.getOptionsBuilder().setMapEntry(true);
    entry.addField(field("key", 1, type.substring("map<".length(), comma)));
    return entry
        .addField(field("value", 2, type.substring(comma + 1, type.length() - 1).strip()))
        .build();
  }

  static String entryName(String field) {
    return camelCase("_" + field) + "Entry";
  }

  /** A field's default JSON name. */
  static String camelCase(String name) {
    StringBuilder camel = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c != '_') {
        camel.append(i > 0 && name.charAt(i - 1) == '_' ? Character.toUpperCase(c) : c);
      }
    }
    return camel.toString();
  }

  private List<FieldDescriptorProto> extensions(List<ExtendElement> blocks) {
    List<FieldDescriptorProto> fields = new ArrayList<>();
    for (ExtendElement block : blocks) {
      block
          .getFields()
          .forEach(field -> fields.add(field(field).setExtendee(block.getName()).build()));
    }
    return fields;
  }

  private static EnumDescriptorProto enumeration(EnumElement element) {
    EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(element.getName());
    OptionText.read(
        element.getOptions(), option -> type.getOptionsBuilder().addUninterpretedOption(option));
    for (EnumConstantElement constant : element.getConstants()) {
      var value = type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag());
      OptionText.read(
          constant.getOptions(),
          option -> value.getOptionsBuilder().addUninterpretedOption(option));
    }
    for (ReservedElement reserved : element.getReserveds()) {
      for (Object value : reserved.getValues()) {
        if (value instanceof String name) {
          type.addReservedNameBytes(ProtoTokens.bytes(name));
        } else {
          // Wire reads "max" as the greatest field number, also in an enum.
          boolean toMax = value instanceof IntRange && last(value) == MAX_FIELD_NUMBER;
          type.addReservedRangeBuilder()
              .setStart(first(value))
              .setEnd(toMax ? Integer.MAX_VALUE : last(value));
        }
      }
    }
    return type.build();
  }

  private static ServiceDescriptorProto service(ServiceElement element) {
    ServiceDescriptorProto.Builder service =
        ServiceDescriptorProto.newBuilder().setName(element.getName());
    OptionText.read(
        element.getOptions(), option -> service.getOptionsBuilder().addUninterpretedOption(option));
    for (RpcElement rpc : element.getRpcs()) {
      var method = service.addMethodBuilder().setName(rpc.getName());
      method.setInputType(rpc.getRequestType()).setOutputType(rpc.getResponseType());
      if (rpc.getRequestStreaming()) {
        method.setClientStreaming(true);
      }
      if (rpc.getResponseStreaming()) {
        method.setServerStreaming(true);
      }
      OptionText.read(
          rpc.getOptions(), option -> method.getOptionsBuilder().addUninterpretedOption(option));
    }
    return service.build();
  }

  private static int first(Object range) {
    return range instanceof IntRange ints ? ints.getFirst() : (Integer) range;
  }

  private static int last(Object range) {
    return range instanceof IntRange ints ? ints.getLast() : (Integer) range;
  }
}
