package io.barnabas.client.group;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.group.ClientSubscription.Former;
import io.barnabas.client.metadata.ByTopic;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.MessageWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes what members of the eager sticky assignor had: an array of topics, each with an
 * array of partitions, then the generation (KIP-341).
 */
final class StickyUserData {
  private static final Former NOTHING = new Former(List.of(), -1);

  private StickyUserData() {}

  static ByteBuffer write(Former former) {
    var topics = ByTopic.indexes(former.owned(), Map::entry);
    MessageWriter out = new MessageWriter();
    out.writeInt(topics.size());
    for (var topic : topics) {
      out.writeString(topic.getKey(), false);
      out.writeInt(topic.getValue().size());
      topic.getValue().forEach(out::writeInt);
    }
    out.writeInt(former.generation());
    return out.toOutbound().bytes();
  }

  /** What a member had; nothing if it does not tell, or what it tells can't be read. */
  static Former read(@Nullable ByteBuffer bytes) {
    if (bytes == null || !bytes.hasRemaining()) {
      return NOTHING;
    }
    try {
      return readAll(bytes.duplicate());
    } catch (MalformedMessageException e) {
      return NOTHING;
    }
  }

  private static Former readAll(ByteBuffer bytes) {
    MessageReader in = new MessageReader(bytes);
    List<TopicPartition> owned = new ArrayList<>();
    int topics = in.readArrayLength(false, "topics");
    for (int i = 0; i < topics; i++) {
      String topic = in.readString(false, "topic");
      int partitions = in.readArrayLength(false, "partitions");
      for (int j = 0; j < partitions; j++) {
        owned.add(new TopicPartition(topic, in.readInt()));
      }
    }
    return new Former(owned, bytes.remaining() < Integer.BYTES ? -1 : in.readInt());
  }
}
