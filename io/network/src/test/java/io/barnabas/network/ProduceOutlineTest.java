package io.barnabas.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Outbound;
import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.protocol.message.ProduceRequest.PartitionProduceData;
import io.barnabas.protocol.message.ProduceRequest.TopicProduceData;
import io.barnabas.protocol.primitive.RawTaggedField;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

class ProduceOutlineTest {
  private final ByteBuffer kept = ByteBuffer.allocate(ProduceOutline.MAX_BYTES);

  @Property(tries = 100)
  void allButTheRecordsIsKeptHoweverTheRequestIsCut(Draw draw) {
    int version = draw.intIn(0, 13);
    List<RawTaggedField> tags =
        version < 9 || draw.intIn(0, 1) == 0
            ? List.of()
            : List.of(new RawTaggedField(7, ByteBuffer.allocate(draw.intIn(0, 200))));
    List<TopicProduceData> topics = new ArrayList<>();
    for (int topic = draw.intIn(0, 3); topic > 0; topic--) {
      var data = new TopicProduceData().partitionData(partitions(draw.intIn(0, 4)));
      data.unknownTaggedFields(tags);
      for (PartitionProduceData partition : data.partitionData()) {
        partition.records(Outbound.of(ByteBuffer.allocate(draw.intIn(0, 1 << draw.intIn(0, 19)))));
        partition.unknownTaggedFields(tags);
      }
      topics.add(version < 13 ? data.name("topic-" + topic) : data.topicId(new Uuid(1, topic)));
    }
    ProduceRequest request = new ProduceRequest().acks((short) -1).topicData(topics);
    request.transactionalId(version < 3 ? null : "id");

    ProduceOutline outline =
        outline(
            frame(ApiKey.PRODUCE, version, request), () -> draw.intIn(1, 1 << draw.intIn(0, 19)));

    topics.forEach(
        topic ->
            topic.partitionData().forEach(it -> it.records(Outbound.of(ByteBuffer.allocate(0)))));
    assertThat(outline.hasFailed()).isFalse();
    assertThat(kept.flip()).isEqualTo(frame(ApiKey.PRODUCE, version, request));
  }

  @Test
  void otherRequestsHaveNoOutline() {
    assertThat(outline(frame(ApiKey.METADATA, 9, new MetadataRequest()), () -> 5).hasFailed())
        .isTrue();
  }

  @Test
  void anOutlineIsBounded() {
    var topic = new TopicProduceData().name("wide").partitionData(partitions(50_000));
    ByteBuffer frame = frame(ApiKey.PRODUCE, 9, new ProduceRequest().topicData(List.of(topic)));
    assertThat(outline(frame, () -> 100_000).hasFailed()).isTrue();
  }

  @Test
  void aMalformedRequestIsGivenUp() {
    ByteBuffer frame = ByteBuffer.allocate(1 << 20).putShort(8, (short) -2);
    assertThat(outline(frame, () -> 100_000).hasFailed()).isTrue();
  }

  private static List<PartitionProduceData> partitions(int count) {
    List<PartitionProduceData> partitions = new ArrayList<>();
    while (partitions.size() < count) {
      partitions.add(new PartitionProduceData().index(partitions.size()));
    }
    return partitions;
  }

  private static ByteBuffer frame(ApiKey api, int version, Message request) {
    Outbound encoded = RequestFrame.encode(api, (short) version, 1, "client", request);
    ByteBuffer frame = ByteBuffer.allocate((int) encoded.sizeBytes());
    encoded.pieces().forEach(it -> frame.put(((Outbound.Bytes) it).buffer().duplicate()));
    return frame.flip();
  }

  private ProduceOutline outline(ByteBuffer frame, IntSupplier pieceBytes) {
    ProduceOutline outline = new ProduceOutline(kept.clear());
    for (int at = 0; at < frame.limit(); ) {
      int bytes = Math.min(pieceBytes.getAsInt(), frame.limit() - at);
      outline.add(frame.slice(at, bytes));
      at += bytes;
    }
    return outline;
  }
}
