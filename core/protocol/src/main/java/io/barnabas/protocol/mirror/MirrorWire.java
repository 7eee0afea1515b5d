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
import io.barnabas.protocol.primitive.RawTaggedField;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries commands in IncrementalAlterConfigs and descriptions in DescribeConfigs. The resource is
 * the link, and the values are pieces of one Base64 text.
 */
public final class MirrorWire {
  /** Kafka's resource types are powers of two. */
  public static final byte RESOURCE_TYPE = 109;

  public static final String ALL_LINKS = "";

  private static final int OFFSET_TAG = 10_001;
  private static final int PIECE_CHARS = 32_000;
  private static final int MAX_COMMAND_ELEMENTS = 1_000_000;

  private MirrorWire() {}

  public static IncrementalAlterConfigsRequest request(String link, MirrorCommand command) {
    String kind = command.getClass().getSimpleName();
    return new IncrementalAlterConfigsRequest()
        .resources(
            List.of(
                new AlterConfigsResource()
                    .resourceType(RESOURCE_TYPE)
                    .resourceName(link)
                    .configs(
                        pieces(command)
                            .map(it -> new AlterableConfig().name(kind).value(it))
                            .toList())));
  }

  /** Throws {@link RefusedException} if the resource holds none. */
  public static MirrorCommand command(AlterConfigsResource resource) {
    String kind = resource.configs().isEmpty() ? "" : resource.configs().getFirst().name();
    Class<?> type =
        Stream.of(MirrorCommand.class.getPermittedSubclasses())
            .filter(it -> it.getSimpleName().equals(kind))
            .findAny()
            .orElseThrow(RecordCodec::malformed);
    return (MirrorCommand)
        RecordCodec.decode(
            join(resource.configs().stream().map(AlterableConfig::value)),
            type,
            MAX_COMMAND_ELEMENTS);
  }

  /** Throws {@link RefusedException} if the command was refused. */
  public static void check(IncrementalAlterConfigsResponse response) {
    var result = only(response.responses());
    check(result.errorCode(), result.errorMessage());
  }

  private static void check(short code, @Nullable String message) {
    ErrorCode error =
        Objects.requireNonNullElse(ErrorCode.forCode(code), ErrorCode.UNKNOWN_SERVER_ERROR);
    if (error == ErrorCode.INVALID_REQUEST
        && (message == null
            || message.contains("resource type")
            || message.contains("request being malformed"))) {
      throw new RefusedException(
          ErrorCode.UNSUPPORTED_VERSION,
          "This node runs Apache Kafka, or a Barnabas without mirroring.");
    }
    if (error != ErrorCode.NONE) {
      throw new RefusedException(error, message == null ? error.name() : message);
    }
  }

  /**
   * Asks one broker.
   *
   * @param link or {@link #ALL_LINKS}; an unknown one is no error
   * @param parts none for all
   */
  public static DescribeConfigsRequest describe(String link, MirrorDescription.Part... parts) {
    return new DescribeConfigsRequest()
        .resources(
            List.of(
                new DescribeConfigsResource()
                    .resourceType(RESOURCE_TYPE)
                    .resourceName(link)
                    .configurationKeys(Stream.of(parts).map(Enum::name).toList())));
  }

  public static List<DescribeConfigsResourceResult> entries(MirrorDescription description) {
    return pieces(description)
        .map(it -> new DescribeConfigsResourceResult().name("description").value(it).readOnly(true))
        .toList();
  }

  /** Throws {@link RefusedException} if the request was refused. */
  public static MirrorDescription description(DescribeConfigsResponse response) {
    var result = only(response.results());
    check(result.errorCode(), result.errorMessage());
    return RecordCodec.decode(
        join(result.configs().stream().map(DescribeConfigsResourceResult::value)),
        MirrorDescription.class,
        Long.MAX_VALUE);
  }

  /** Has the response to a command tell the metadata offset that includes its effect. */
  public static void noteOffset(IncrementalAlterConfigsResponse response, long offset) {
    if (response.responses().stream().anyMatch(it -> it.resourceType() == RESOURCE_TYPE)) {
      response.unknownTaggedFields(
          List.of(new RawTaggedField(OFFSET_TAG, ByteBuffer.wrap(RecordCodec.encode(offset)))));
    }
  }

  /** What {@link #noteOffset} noted, or -1. */
  public static long offsetIn(IncrementalAlterConfigsResponse response) {
    return response.unknownTaggedFields().stream()
        .filter(it -> it.tag() == OFFSET_TAG)
        .map(it -> RecordCodec.decode(it.bytes(), Long.class, 1))
        .findAny()
        .orElse(-1L);
  }

  private static <T> T only(List<T> results) {
    if (results.size() != 1) {
      throw RecordCodec.malformed();
    }
    return results.getFirst();
  }

  private static Stream<String> pieces(Object value) {
    String text = Base64.getEncoder().encodeToString(RecordCodec.encode(value));
    return IntStream.iterate(0, at -> at < text.length(), at -> at + PIECE_CHARS)
        .mapToObj(at -> text.substring(at, Math.min(text.length(), at + PIECE_CHARS)));
  }

  private static ByteBuffer join(Stream<@Nullable String> pieces) {
    try {
      return ByteBuffer.wrap(
          Base64.getDecoder()
              .decode(pieces.filter(Objects::nonNull).collect(Collectors.joining())));
    } catch (IllegalArgumentException e) {
      throw RecordCodec.malformed();
    }
  }
}
