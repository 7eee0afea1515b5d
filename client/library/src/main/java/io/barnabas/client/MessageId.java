package io.barnabas.client;

import io.barnabas.client.consume.ConsumerRecord;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Function;

/** Deserializes a message and extracts its id. */
record MessageId<T>(Class<T> type, Function<? super T, ?> id, Formats formats)
    implements Function<ConsumerRecord<ByteBuffer, ByteBuffer>, Optional<byte[]>> {
  /** Makes the id function deserialize messages with the same formats as the handler. */
  static Handling.Once in(Formats formats, Handling.Once once) {
    return once.idOf() instanceof MessageId<?> typed
        ? new Handling.Once(typed.with(formats), once.remembered())
        : once;
  }

  private MessageId<T> with(Formats others) {
    return new MessageId<>(type, id, others);
  }

  @Override
  public Optional<byte[]> apply(ConsumerRecord<ByteBuffer, ByteBuffer> message) {
    return Optional.ofNullable(message.value())
        .map(value -> formats.reader(type).deserialize(value.duplicate()))
        .map(id)
        .map(formats::writeKey);
  }
}
