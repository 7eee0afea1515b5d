package io.barnabas.quorum;

import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.frame.ApiMessages;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Turns requests and responses of ours into Kafka's objects and back, by way of their bytes. */
final class KafkaMessages {
  private KafkaMessages() {}

  static ApiMessage kafkaRequest(Message request, short version) {
    return read(ApiMessageType.fromApiKey(request.apiKey()).newRequest(), request, version);
  }

  static ApiMessage kafkaResponse(ApiKey api, Message response) {
    return read(ApiMessageType.fromApiKey(api.id()).newResponse(), response, api.highestVersion());
  }

  private static ApiMessage read(ApiMessage empty, Message message, short version) {
    MessageWriter out = new MessageWriter();
    message.write(out, version);
    empty.read(new ByteBufferAccessor(joined(out)), version);
    return empty;
  }

  /** Records are a piece of their own. */
  private static ByteBuffer joined(MessageWriter out) {
    Outbound written = out.toOutbound();
    ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(written.sizeBytes()));
    written.pieces().forEach(piece -> all.put(bytesOf(piece)));
    return all.flip();
  }

  private static ByteBuffer bytesOf(Outbound.Piece piece) {
    return switch (piece) {
      case Outbound.Bytes bytes -> bytes.buffer().duplicate();
      case Outbound.FileBytes _ ->
          throw new IllegalArgumentException("The quorum's messages are in memory");
    };
  }

  static Message request(ApiKey api, ApiMessage request) {
    short version = api.highestVersion();
    return ApiMessages.readRequest(api, version, bytes(request, version));
  }

  static Message response(ApiKey api, ApiMessage response, short version) {
    if (response instanceof FetchSnapshotResponseData snapshot) {
      // The library leaves the records of a refusal null, which can't be written.
      snapshot.topics().stream()
          .flatMap(topic -> topic.partitions().stream())
          .filter(partition -> partition.unalignedRecords() == null)
          .forEach(partition -> partition.setUnalignedRecords(MemoryRecords.EMPTY));
    }
    return ApiMessages.readResponse(api, version, bytes(response, version));
  }

  private static ByteBuffer bytes(ApiMessage message, short version) {
    return MessageUtil.toByteBufferAccessor(message, version).buffer();
  }
}
