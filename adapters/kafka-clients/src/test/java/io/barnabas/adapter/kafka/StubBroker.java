package io.barnabas.adapter.kafka;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.AddPartitionsToTxnResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.EndTxnRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.InitProducerIdRequest;
import org.apache.kafka.common.requests.JoinGroupRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.requests.SyncGroupRequest;
import org.apache.kafka.common.utils.Utils;

/** A minimal broker stub with one topic, {@code t}, which has two partitions. */
public final class StubBroker implements AutoCloseable {
  /**
   * Maximum API versions, chosen so that requests identify topics by name and cover a single group
   * or transaction.
   */
  private static final Map<ApiKeys, Integer> VERSIONS =
      Map.of(
          ApiKeys.METADATA,
          9,
          ApiKeys.PRODUCE,
          11,
          ApiKeys.FETCH,
          12,
          ApiKeys.FIND_COORDINATOR,
          3,
          ApiKeys.OFFSET_COMMIT,
          8,
          ApiKeys.OFFSET_FETCH,
          7,
          ApiKeys.ADD_PARTITIONS_TO_TXN,
          3,
          ApiKeys.END_TXN,
          3);

  /** The records of partition 0. Produced records are not added. */
  final List<SimpleRecord> log = new CopyOnWriteArrayList<>();

  /** The OffsetCommit and EndTxn requests received. */
  final List<String> heard = new CopyOnWriteArrayList<>();

  final Map<ApiKeys, Errors> refusals = new ConcurrentHashMap<>();
  private final ServerSocket listener = listen();

  public StubBroker() {
    Thread.ofVirtual().start(this::accept);
  }

  private static ServerSocket listen() {
    for (int port = 24_100; ; port++) {
      try {
        return new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
      } catch (IOException taken) {
        if (port == 24_999) {
          throw new UncheckedIOException(taken);
        }
      }
    }
  }

  public String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = listener.accept();
        Thread.ofVirtual().start(() -> serve(socket));
      }
    } catch (IOException _) {
      // The test is over.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      var in = new DataInputStream(socket.getInputStream());
      while (true) {
        ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        RequestHeader header = RequestHeader.parse(frame);
        short version = header.apiVersion();
        var request =
            AbstractRequest.parseRequest(header.apiKey(), version, new ByteBufferAccessor(frame))
                .request;
        Errors refusal = refusals.get(header.apiKey());
        ApiMessage body =
            refusal == null
                ? answer(request)
                : request.getErrorResponse(refusal.exception()).data();
        ResponseHeader reply = header.toResponseHeader();
        ByteBuffer bytes =
            RequestUtils.serialize(reply.data(), reply.headerVersion(), body, version);
        ByteBuffer sized = ByteBuffer.allocate(4 + bytes.remaining()).putInt(bytes.remaining());
        socket.getOutputStream().write(sized.put(bytes).array());
      }
    } catch (IOException _) {
      // The client has gone.
    }
  }

  private ApiMessage answer(AbstractRequest request) {
    return switch (request) {
      case ApiVersionsRequest _ -> versions();
      case MetadataRequest _ -> metadata();
      case FindCoordinatorRequest _ ->
          new FindCoordinatorResponseData()
              .setNodeId(1)
              .setHost("127.0.0.1")
              .setPort(listener.getLocalPort());
      case InitProducerIdRequest _ -> new InitProducerIdResponseData().setProducerId(1);
      case ProduceRequest it -> produced(it);
      case FetchRequest it -> fetched(it);
      case EndTxnRequest it -> {
        heard.add(it.result().name());
        yield new EndTxnResponseData();
      }
      case OffsetCommitRequest it -> {
        heard.add(it.offsets().toString());
        yield new OffsetCommitResponse(0, succeeded(it.offsets().keySet())).data();
      }
      case AddPartitionsToTxnRequest it -> added(it);
      case JoinGroupRequest _ ->
          new JoinGroupResponseData()
              .setGenerationId(1)
              .setProtocolName("range")
              .setLeader("other")
              .setMemberId("member");
      case SyncGroupRequest _ -> {
        var share = new Assignment(List.of(new TopicPartition("t", 0)));
        yield new SyncGroupResponseData()
            .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(share)));
      }
      default -> ApiMessageType.fromApiKey(request.apiKey().id).newResponse();
    };
  }

  private static Map<TopicPartition, Errors> succeeded(Set<TopicPartition> partitions) {
    return partitions.stream().collect(Collectors.toMap(it -> it, _ -> Errors.NONE));
  }

  private static ApiMessage added(AddPartitionsToTxnRequest request) {
    var partitions = AddPartitionsToTxnRequest.getPartitions(request.data().v3AndBelowTopics());
    var result =
        AddPartitionsToTxnResponse.resultForTransaction("", succeeded(Set.copyOf(partitions)));
    return new AddPartitionsToTxnResponseData().setResultsByTopicV3AndBelow(result.topicResults());
  }

  private static ApiMessage versions() {
    var all = new ApiVersionsResponseData();
    for (ApiKeys api : ApiKeys.values()) {
      int highest = VERSIONS.getOrDefault(api, (int) api.latestVersion(false));
      all.apiKeys().add(new ApiVersion().setApiKey(api.id).setMaxVersion((short) highest));
    }
    return all;
  }

  private ApiMessage metadata() {
    var cluster = new MetadataResponseData().setClusterId("stub");
    var broker = new MetadataResponseData.MetadataResponseBroker().setNodeId(1).setRack("east");
    cluster.brokers().add(broker.setHost("127.0.0.1").setPort(listener.getLocalPort()));
    var topic = new MetadataResponseData.MetadataResponseTopic().setName("t");
    for (int index = 0; index < 2; index++) {
      var partition = new MetadataResponseData.MetadataResponsePartition().setPartitionIndex(index);
      topic
          .partitions()
          .add(partition.setLeaderId(1).setReplicaNodes(List.of(1, 2)).setIsrNodes(List.of(1)));
    }
    cluster.topics().add(topic);
    return cluster;
  }

  private static ApiMessage produced(ProduceRequest request) {
    var topic = new ProduceResponseData.TopicProduceResponse().setName("t");
    for (var sent : request.data().topicData().iterator().next().partitionData()) {
      var partition = new ProduceResponseData.PartitionProduceResponse().setIndex(sent.index());
      topic.partitionResponses().add(partition.setBaseOffset(40));
    }
    var response = new ProduceResponseData();
    response.responses().add(topic);
    return response;
  }

  private ApiMessage fetched(FetchRequest request) {
    var response = new FetchResponseData();
    for (var topic : request.data().topics()) {
      int from = (int) topic.partitions().getFirst().fetchOffset();
      var rest = log.stream().skip(from).toArray(SimpleRecord[]::new);
      var partition = new FetchResponseData.PartitionData().setHighWatermark(log.size());
      partition.setRecords(MemoryRecords.withRecords(from, Compression.NONE, 3, rest));
      response
          .responses()
          .add(
              new FetchResponseData.FetchableTopicResponse()
                  .setTopic("t")
                  .setPartitions(List.of(partition)));
    }
    return response;
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
