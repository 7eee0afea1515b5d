package io.barnabas.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts options between text and their descriptor encoding, using the extensions that a file and
 * its imports define. An undefined option is kept in text form, but dropped in encoded form, where
 * it has no name.
 */
final class ProtoOptions {
  private static final String UNINTERPRETED = "uninterpreted_option";

  private static final Pattern STRING_OR_EXTENSION =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\[([\\w.]++)]:");
  private static final int MAX_BYTES = 1 << 16;
  private static final long MAX_BYTES_TIMES_ONEOFS = 10_000_000;

  private final ExtensionRegistry registry = ExtensionRegistry.newInstance();
  private final Set<FileDescriptor> visited = new HashSet<>();
  private int mostOneofs = 1;

  ProtoOptions(FileDescriptor file) {
    register(file);
  }

  private void register(FileDescriptor file) {
    if (visited.add(file)) {
      file.getDependencies().forEach(this::register);
      for (Descriptor message : ProtoRules.messages(file)) {
        mostOneofs = Math.max(mostOneofs, message.toProto().getOneofDeclCount());
      }
      for (FieldDescriptor extension : ProtoRules.extensions(file)) {
        if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
          registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
        } else {
          registry.add(extension);
        }
      }
    }
  }

  /**
   * Encodes the options that are still text. {@code scope} is the full name of their owner. Unless
   * {@code strict}, an option with an invalid value is left as text.
   */
  void interpret(Message.Builder options, String scope, boolean strict) {
    admit(options.buildPartial(), scope);
    Descriptor type = options.getDescriptorForType();
    FieldDescriptor uninterpreted = type.findFieldByName(UNINTERPRETED);
    DynamicMessage.Builder values = DynamicMessage.newBuilder(type);
    List<?> given = List.copyOf((List<?>) options.getField(uninterpreted));
    options.clearField(uninterpreted);
    try {
      for (Object element : given) {
        UninterpretedOption option = (UninterpretedOption) element;
        Optional<String> text = inTextFormat(option, type, scope);
        if (text.isEmpty() || !merge(text.get(), values, strict)) {
          options.addRepeatedField(uninterpreted, option);
        }
      }
      options.mergeFrom(values.buildPartial().toByteString());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "an option of " + owner(scope) + " has an invalid value: " + e.getMessage(), e);
    }
  }

  private boolean merge(String text, DynamicMessage.Builder values, boolean strict)
      throws TextFormat.ParseException {
    try {
      TextFormat.merge(text, registry, values);
      return true;
    } catch (TextFormat.ParseException e) {
      if (strict) {
        throw e;
      }
      return false;
    }
  }

  /** Converts an option to text format: {@code (a).b = 1} becomes {@code [pkg.a] { b: 1 }}. */
  private Optional<String> inTextFormat(UninterpretedOption option, Descriptor type, String scope) {
    List<String> names = new ArrayList<>();
    for (UninterpretedOption.NamePart part : option.getNameList()) {
      String name = part.getNamePart();
      if (part.getIsExtension()) {
        Optional<String> extension = extension(name, scope);
        if (extension.isEmpty()) {
          return Optional.empty();
        }
        name = "[" + extension.get() + "]";
      } else if (names.isEmpty() && (name.equals("features") || name.equals(UNINTERPRETED))) {
        throw new IllegalArgumentException(
            "the option " + name + " of " + owner(scope) + " is not allowed in proto2 or proto3");
      } else if (names.isEmpty() && type.findFieldByName(name) == null) {
        return Optional.empty();
      }
      names.add(name);
    }
    return Optional.of(
        String.join(" { ", names)
            + ": "
            + qualified(option.getAggregateValue(), scope)
            + " }".repeat(names.size() - 1));
  }

  /** Fully qualifies the extension names within a value, as the text format requires. */
  private String qualified(String value, String scope) {
    return STRING_OR_EXTENSION
        .matcher(value)
        .replaceAll(
            match ->
                Optional.ofNullable(match.group(1))
                    .flatMap(name -> extension(name, scope))
                    .map(name -> Matcher.quoteReplacement("[" + name + "]:"))
                    .orElse("$0"));
  }

  /** Looks a name up from the innermost scope outwards. */
  private Optional<String> extension(String name, String scope) {
    String outer = name.startsWith(".") ? "" : scope;
    String relative = name.startsWith(".") ? name.substring(1) : name;
    while (true) {
      String candidate = outer.isEmpty() ? relative : outer + "." + relative;
      if (registry.findImmutableExtensionByName(candidate) != null) {
        return Optional.of(candidate);
      }
      if (outer.isEmpty()) {
        return Optional.empty();
      }
      outer = outer.substring(0, Math.max(0, outer.lastIndexOf('.')));
    }
  }

  /** Prints each option as {@code name = value}, ordered by field number. */
  List<String> print(Message options, String scope) {
    admit(options, scope);
    if (options.getSerializedSize() == 0) {
      return new ArrayList<>();
    }
    List<String> printed = new ArrayList<>();
    for (Map.Entry<FieldDescriptor, Object> option :
        decode(options, scope).getAllFields().entrySet()) {
      FieldDescriptor field = option.getKey();
      if (!field.isExtension() && field.getName().equals(UNINTERPRETED)) {
        values(field, options.getField(field))
            .forEach(text -> printed.add(OptionText.print((UninterpretedOption) text)));
      } else {
        String name =
            field.isExtension()
                ? "(" + unambiguous(field.getFullName(), scope) + ")"
                : field.getName();
        values(field, option.getValue())
            .forEach(value -> printed.add(name + " = " + literal(value)));
      }
    }
    return printed;
  }

  /**
   * Limits the size of options. Two bytes can encode a message, which takes memory for every oneof
   * of its type.
   */
  private void admit(Message options, String scope) {
    long limit = Math.min(MAX_BYTES, MAX_BYTES_TIMES_ONEOFS / mostOneofs);
    if (options.getSerializedSize() > limit) {
      throw new IllegalArgumentException(
          "the options of " + owner(scope) + " exceed the limit of " + limit + " bytes");
    }
  }

  private String unambiguous(String fullName, String scope) {
    return extension(fullName, scope).equals(Optional.of(fullName)) ? fullName : "." + fullName;
  }

  private Message decode(Message options, String scope) {
    try {
      DynamicMessage.Builder decoded = DynamicMessage.newBuilder(options.getDescriptorForType());
      decoded.mergeFrom(options.toByteString(), registry);
      return decoded.buildPartial();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(
          "an option of " + owner(scope) + " is malformed: " + e.getMessage(), e);
    }
  }

  static String literal(Object value) {
    return switch (value) {
      case String text -> ProtoTokens.quote(text);
      case ByteString bytes -> ProtoTokens.quote(bytes);
      case EnumValueDescriptor constant ->
          constant.getIndex() < 0 ? Integer.toString(constant.getNumber()) : constant.getName();
      case Message message -> aggregate(message);
      default -> value.toString().replace("Infinity", "inf").replace("NaN", "nan");
    };
  }

  private static String aggregate(Message message) {
    StringBuilder text = new StringBuilder("{ ");
    for (Map.Entry<FieldDescriptor, Object> member : message.getAllFields().entrySet()) {
      FieldDescriptor field = member.getKey();
      String name = field.isExtension() ? "[" + field.getFullName() + "]" : field.getName();
      List<String> literals = new ArrayList<>();
      for (Object value : values(field, member.getValue())) {
        literals.add(literal(value));
      }
      if (field.isMapField()) {
        Collections.sort(literals);
      }
      for (String literal : literals) {
        ProtoPrinter.checkLength(text.append(name).append(": ").append(literal).append(' '));
      }
    }
    return text.append('}').toString();
  }

  /** A field's values as a list, with unsigned integers converted to non-negative numbers. */
  static List<?> values(FieldDescriptor field, Object value) {
    List<?> values = value instanceof List<?> list ? list : List.of(value);
    return switch (field.getType()) {
      case UINT32, FIXED32 ->
          values.stream().map(bits -> Integer.toUnsignedLong((Integer) bits)).toList();
      case UINT64, FIXED64 ->
          values.stream().map(bits -> new BigInteger(Long.toUnsignedString((Long) bits))).toList();
      default -> values;
    };
  }

  private static String owner(String scope) {
    return scope.isEmpty() ? "the file" : scope;
  }
}
