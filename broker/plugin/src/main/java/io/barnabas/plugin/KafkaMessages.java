package io.barnabas.plugin;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.frame.ApiMessages;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.utils.Utils;

/** Converts between our message classes and Kafka's, by serializing and parsing. */
public final class KafkaMessages {
  private KafkaMessages() {}

  /** Copies a request into Kafka's class, using the highest API version. */
  static AbstractRequest theirs(ApiKey api, Message request) {
    return theirs(api, api.highestVersion(), request);
  }

  private static AbstractRequest theirs(ApiKey api, short version, Message request) {
    try {
      MessageWriter out = new MessageWriter();
      request.write(out, version);
      ByteBuffer copy = ByteBuffer.wrap(Utils.toArray(out.toOutbound().bytes()));
      return AbstractRequest.parseRequest(
              ApiKeys.forId(api.id()), version, new ByteBufferAccessor(copy))
          .request;
    } catch (RuntimeException e) {
      throw new RefusedException(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  static Message ours(ApiKey api, ApiMessage response) {
    return ours(api, api.highestVersion(), response);
  }

  private static Message ours(ApiKey api, short version, ApiMessage response) {
    return ApiMessages.readResponse(
        api, version, MessageUtil.toByteBufferAccessor(response, version).buffer());
  }

  /**
   * Returns the response that Kafka sends when a plugin throws, or empty if the response cannot
   * carry the error.
   */
  public static Optional<Message> errorResponse(ApiKey api, short version, Message request) {
    try {
      return Optional.ofNullable(
              theirs(api, version, request).getErrorResponse(new UnknownServerException()))
          .filter(it -> it.errorCounts().containsKey(Errors.UNKNOWN_SERVER_ERROR))
          .map(it -> ours(api, version, it.data()));
    } catch (RuntimeException versionThatKafkaDropped) {
      return Optional.empty();
    }
  }
}
