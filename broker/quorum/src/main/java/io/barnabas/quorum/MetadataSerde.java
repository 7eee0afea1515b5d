package io.barnabas.quorum;

import io.barnabas.metadata.store.MetadataRecordCodec;
import io.barnabas.protocol.Message;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.server.common.serialization.RecordSerde;

/** Writes and reads metadata records for the Raft library. */
final class MetadataSerde implements RecordSerde<Message> {
  @Override
  public int recordSize(Message record, ObjectSerializationCache cache) {
    ByteBuffer bytes = MetadataRecordCodec.encode(record);
    byte[] encoded = new byte[bytes.remaining()];
    bytes.get(encoded);
    cache.cacheSerializedValue(record, encoded);
    return encoded.length;
  }

  @Override
  public void write(Message record, ObjectSerializationCache cache, Writable out) {
    out.writeByteArray(cache.getSerializedValue(record));
  }

  @Override
  public Message read(Readable in, int sizeBytes) {
    return MetadataRecordCodec.decode(ByteBuffer.wrap(in.readArray(sizeBytes)));
  }
}
