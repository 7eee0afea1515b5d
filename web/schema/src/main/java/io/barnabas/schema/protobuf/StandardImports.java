package io.barnabas.schema.protobuf;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that clients import without naming a reference. */
final class StandardImports {
  private static final Set<String> BUNDLED =
      Stream.concat(
              Stream.of(
                  "confluent/meta.proto",
                  "confluent/type/decimal.proto",
                  "confluent/type/variant.proto"),
              Stream.of(
                      "calendar_period",
                      "color",
                      "date",
                      "datetime",
                      "dayofweek",
                      "decimal",
                      "expr",
                      "fraction",
                      "interval",
                      "latlng",
                      "localized_text",
                      "money",
                      "month",
                      "phone_number",
                      "postal_address",
                      "quaternion",
                      "timeofday")
                  .map(name -> "google/type/" + name + ".proto"))
          .collect(Collectors.toUnmodifiableSet());

  private StandardImports() {}

  /**
   * The files built into protobuf-java. A reference can't replace them, because options must extend
   * exactly these types.
   */
  static Optional<FileDescriptor> compiled(String path) {
    return Optional.ofNullable(
        switch (path) {
          case "google/protobuf/any.proto" -> AnyProto.getDescriptor();
          case "google/protobuf/api.proto" -> ApiProto.getDescriptor();
          case "google/protobuf/descriptor.proto" -> DescriptorProtos.getDescriptor();
          case "google/protobuf/duration.proto" -> DurationProto.getDescriptor();
          case "google/protobuf/empty.proto" -> EmptyProto.getDescriptor();
          case "google/protobuf/field_mask.proto" -> FieldMaskProto.getDescriptor();
          case "google/protobuf/source_context.proto" -> SourceContextProto.getDescriptor();
          case "google/protobuf/struct.proto" -> StructProto.getDescriptor();
          case "google/protobuf/timestamp.proto" -> TimestampProto.getDescriptor();
          case "google/protobuf/type.proto" -> TypeProto.getDescriptor();
          case "google/protobuf/wrappers.proto" -> WrappersProto.getDescriptor();
          default -> null;
        });
  }

  static Optional<String> text(String path) {
    // Confluent's Python and Java clients import this file from different folders.
    String name =
        path.equals("confluent/types/decimal.proto") ? "confluent/type/decimal.proto" : path;
    if (!BUNDLED.contains(name)) {
      return Optional.empty();
    }
    try (InputStream in = requireNonNull(StandardImports.class.getResourceAsStream(name), name)) {
      return Optional.of(new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
