package io.barnabas.protocol.mirror;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.primitive.TaggedFields;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes mirror commands in IncrementalAlterConfigs, and descriptions and queries in
 * DescribeConfigs. The resource name is the link, and the values are chunks of one Base64 string.
 */
public final class MirrorWire {
  /** Can't collide with Kafka's resource types, which are powers of two. */
  public static final byte RESOURCE_TYPE = 109;

  public static final String ALL_LINKS = "";

  private static final int OFFSET_TAG = 10_001;
  private static final String DESCRIPTION = "description";

  /**
   * The prefix of the first config key in a {@link MirrorQuestion} request. No description part's
   * name starts with it.
   */
  private static final String QUESTION = "?";

  private static final int PIECE_CHARS = 32_000;
  private static final int MAX_COMMAND_ELEMENTS = 1_000_000;

  private MirrorWire() {}

  public static IncrementalAlterConfigsRequest request(String link, MirrorCommand command) {
    SizedFields out = new SizedFields();
    String kind = MirrorCodec.write(out, command);
    return new IncrementalAlterConfigsRequest()
        .resources(
            List.of(
                new AlterConfigsResource()
                    .resourceType(RESOURCE_TYPE)
                    .resourceName(link)
                    .configs(
                        pieces(out.written())
                            .map(it -> new AlterableConfig().name(kind).value(it))
                            .toList())));
  }

  /** Decodes a command. Throws {@link RefusedException} if the resource has no valid command. */
  public static MirrorCommand command(AlterConfigsResource resource) {
    String kind = resource.configs().isEmpty() ? "" : resource.configs().getFirst().name();
    return SizedFields.decode(
        join(resource.configs().stream().map(AlterableConfig::value)),
        MAX_COMMAND_ELEMENTS,
        in -> MirrorCodec.readMirrorCommand(in, kind));
  }

  /** Throws {@link RefusedException} if the command was refused. */
  public static void check(IncrementalAlterConfigsResponse response) {
    var result = only(response.responses());
    // A controller that supports mirroring adds a metadata offset to every response.
    check(result.errorCode(), result.errorMessage(), offsetIn(response) >= 0);
  }

  private static void check(short code, @Nullable String message, boolean knowsMirroring) {
    ErrorCode error =
        Objects.requireNonNullElse(ErrorCode.forCode(code), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error == ErrorCode.INVALID_REQUEST && !knowsMirroring) {
      throw new RefusedException(
          ErrorCode.UNSUPPORTED_VERSION,
          "This node runs Apache Kafka, or a Barnabas without mirroring.");
    }
    if (error != ErrorCode.NONE) {
      throw new RefusedException(error, message == null ? error.name() : message);
    }
  }

  /**
   * Builds a describe request for one broker.
   *
   * @param link a link name or {@link #ALL_LINKS}; an unknown name is not an error
   * @param parts empty for all parts
   */
  public static DescribeConfigsRequest describe(String link, MirrorDescription.Part... parts) {
    return request(link, Stream.of(parts).map(Enum::name));
  }

  private static DescribeConfigsRequest request(String link, Stream<String> keys) {
    return new DescribeConfigsRequest()
        .resources(
            List.of(
                new DescribeConfigsResource()
                    .resourceType(RESOURCE_TYPE)
                    .resourceName(link)
                    .configurationKeys(keys.toList())));
  }

  public static List<DescribeConfigsResourceResult> entries(MirrorDescription description) {
    return entries(
        DESCRIPTION,
        SizedFields.encode(out -> MirrorCodec.writeMirrorDescription(out, description)));
  }

  public static List<DescribeConfigsResourceResult> entries(MirrorAnswer answer) {
    SizedFields out = new SizedFields();
    return entries(MirrorCodec.write(out, answer), out.written());
  }

  private static List<DescribeConfigsResourceResult> entries(String name, byte[] bytes) {
    return pieces(bytes)
        .map(it -> new DescribeConfigsResourceResult().name(name).value(it).readOnly(true))
        .toList();
  }

  /** Throws {@link RefusedException} if the request was refused. */
  public static MirrorDescription description(DescribeConfigsResponse response) {
    return decode(response, (in, name) -> MirrorCodec.readMirrorDescription(in));
  }

  public static DescribeConfigsRequest ask(String link, MirrorQuestion question) {
    SizedFields out = new SizedFields();
    String kind = MirrorCodec.write(out, question);
    return request(link, Stream.concat(Stream.of(QUESTION + kind), pieces(out.written())));
  }

  /** Empty if the resource asks for a description. */
  public static Optional<MirrorQuestion> question(DescribeConfigsResource resource) {
    List<String> keys = resource.configurationKeys();
    if (keys == null || keys.isEmpty() || !keys.getFirst().startsWith(QUESTION)) {
      return Optional.empty();
    }
    String kind = keys.getFirst().substring(QUESTION.length());
    return Optional.of(
        SizedFields.decode(
            join(keys.stream().skip(1)),
            MAX_COMMAND_ELEMENTS,
            in -> MirrorCodec.readMirrorQuestion(in, kind)));
  }

  /** Throws {@link RefusedException} if the request was refused. */
  public static <A extends MirrorAnswer> A answer(DescribeConfigsResponse response, Class<A> type) {
    return decode(response, (in, name) -> type.cast(MirrorCodec.readMirrorAnswer(in, name)));
  }

  private static <T> T decode(
      DescribeConfigsResponse response, BiFunction<SizedFields, String, T> reader) {
    var result = only(response.results());
    check(result.errorCode(), result.errorMessage(), false);
    return SizedFields.decode(
        join(result.configs().stream().map(DescribeConfigsResourceResult::value)),
        Long.MAX_VALUE,
        in ->
            reader.apply(in, result.configs().isEmpty() ? "" : result.configs().getFirst().name()));
  }

  /** Adds to a command's response the metadata offset at which its effect is visible. */
  public static void noteOffset(IncrementalAlterConfigsResponse response, long offset) {
    if (response.responses().stream().anyMatch(it -> it.resourceType() == RESOURCE_TYPE)) {
      response.unknownTaggedFields(List.of(TaggedFields.ofLong(OFFSET_TAG, offset)));
    }
  }

  /** Returns the offset added by {@link #noteOffset}, or -1. */
  public static long offsetIn(IncrementalAlterConfigsResponse response) {
    return TaggedFields.find(response.unknownTaggedFields(), OFFSET_TAG)
        .map(it -> SizedFields.decode(it, 0, SizedFields::readLong))
        .orElse(-1L);
  }

  private static <T> T only(List<T> results) {
    if (results.size() != 1) {
      throw SizedFields.malformed();
    }
    return results.getFirst();
  }

  private static Stream<String> pieces(byte[] bytes) {
    String text = Base64.getEncoder().encodeToString(bytes);
    return IntStream.iterate(0, at -> at < text.length(), at -> at + PIECE_CHARS)
        .mapToObj(at -> text.substring(at, Math.min(text.length(), at + PIECE_CHARS)));
  }

  private static ByteBuffer join(Stream<? extends @Nullable String> pieces) {
    try {
      return ByteBuffer.wrap(
          Base64.getDecoder()
              .decode(pieces.filter(Objects::nonNull).collect(Collectors.joining())));
    } catch (IllegalArgumentException e) {
      throw SizedFields.malformed();
    }
  }
}
