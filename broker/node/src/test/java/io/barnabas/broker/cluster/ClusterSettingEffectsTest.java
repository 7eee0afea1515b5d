package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedQuorum;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.config.PropertiesText;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.DescribeQuorumRequest;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the settings that affect timing between nodes, in simulated time. */
@Tag("slow")
class ClusterSettingEffectsTest {
  private static final long MS_NS = 1_000_000;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replica.fetch.min.bytes=99999 | '' | replicate | 400
          replica.fetch.wait.max.ms=5000 | replica.fetch.min.bytes=99999 | replicate | 4000
          replica.fetch.max.bytes=1 | '' | replicate backlog | 3000
          replica.fetch.response.max.bytes=1 | '' | replicate backlog | 3000
          controller.quorum.election.timeout.ms=15000 | '' | first election | 14000
          controller.quorum.fetch.timeout.ms=15000 | '' | fail over | 14000
          controller.quorum.fetch.max.bytes=1 | '' | join late | 6000
          controller.quorum.fetch.snapshot.max.bytes=100 | metadata.log.max.record.bytes.between.snapshots=2000 | join late | 6000
          controller.quorum.election.backoff.max.ms=160000 | controller.quorum.fetch.timeout.ms=60000 | resign | 1500
          replica.lag.time.max.ms=5000 | replica.lag.time.max.ms=1000 | drop follower | 4000
          log.disk.timeout.ms=6000 | log.disk.timeout.ms=2000 | drop hung leader | 4500
          log.scrub.interval.ms=14000 | log.scrub.interval.ms=1000 | find corruption | 5000
          """)
  void aSettingMakesItTakeLonger(String line, String beside, String probe, long boundMs) {
    assertThat(measure(probe, beside)).as("without").isLessThan(boundMs);
    assertThat(measure(probe, beside + "\n" + line)).as("with").isGreaterThan(boundMs);
  }

  @Test
  void aVoterThatFailsIsAskedAgainAfterTheBackOff() {
    assertThat(requestsIn10s("controller.quorum.retry.backoff.ms=20", true)).isGreaterThan(6);
    assertThat(requestsIn10s("controller.quorum.retry.backoff.ms=4000", true)).isBetween(1, 5);
  }

  @Test
  void aSilentVoterIsAskedAgainAfterTheRequestTimeout() {
    assertThat(requestsIn10s("controller.quorum.request.timeout.ms=500", false)).isGreaterThan(6);
    assertThat(requestsIn10s("controller.quorum.request.timeout.ms=8000", false)).isBetween(1, 5);
  }

  @ParameterizedTest
  @CsvSource({"30000, true", "600, false"})
  void aFollowerGivesUpOnAResponseAfterTheSocketTimeout(String timeoutMs, boolean staysInSync) {
    ReplicatedTopic topic =
        new ReplicatedTopic(
            Map.of(),
            Map.of("replica.socket.timeout.ms", timeoutMs, "replica.lag.time.max.ms", "4000"));
    topic.cluster.link(1, 2).slowBy(800 * MS_NS);
    topic.produce(1);
    topic.pass(1);

    assertThat(topic.partition().isr().contains(2)).isEqualTo(staysInSync);
  }

  /** Counts the fetches from a fake second voter, which then hangs up or stays silent. */
  private static int requestsIn10s(String line, boolean hangsUp) {
    SimulatedQuorum quorum = SimulatedQuorum.ofVoters(7, 2);
    AtomicInteger requests = new AtomicInteger();
    SimulatedWorld world = quorum.world();
    var _ =
        world
            .start(world.newVolume(Path.of("/other")), 1)
            .transport()
            .listen(
                new InetSocketAddress("127.0.0.1", SimulatedQuorum.controllerPort(2)),
                connection ->
                    new FrameHandler() {
                      @Override
                      public void onFrame(Exchange exchange) {
                        RequestFrame frame = RequestFrame.read(exchange.frame());
                        if (frame.apiKey() == ApiKey.API_VERSIONS) {
                          exchange.respond(versions(frame));
                          return;
                        }
                        requests.incrementAndGet();
                        exchange.complete();
                        if (hangsUp) {
                          connection.close("no voter");
                        }
                      }

                      @Override
                      public void onClosed() {}
                    });
    var _ =
        quorum.begin(
            1, PropertiesText.parse(line, List.of("controller.quorum.election.timeout.ms=60000")));
    world.runFor(10_000 * MS_NS);
    return requests.get();
  }

  private static Outbound versions(RequestFrame request) {
    var fetch =
        new ApiVersionsResponse.ApiVersion()
            .apiKey(ApiKey.FETCH.id())
            .maxVersion(ApiKey.FETCH.highestVersion());
    var response = new ApiVersionsResponse().apiKeys(List.of(fetch));
    return ResponseFrame.encode(
        request.correlationId(), ApiKey.API_VERSIONS, request.version(), response);
  }

  private static long measure(String probe, String file) {
    Map<String, String> settings = PropertiesText.parse(file, List.of());
    SimulatedQuorum quorum = SimulatedQuorum.ofVoters(7, 3);
    return switch (probe) {
      case "replicate" -> replicate(settings, 0, 0);
      case "replicate backlog" -> replicate(settings, 30, 200);
      case "first election" -> msOf(quorum.world(), () -> start(quorum, settings, 1, 2, 3));
      case "fail over" -> failOver(quorum, settings);
      case "join late" -> joinLate(quorum, settings);
      case "resign" -> resign(settings);
      case "drop follower" -> dropFromIsr(settings, 2, it -> it.cluster.link(2, 1).cut());
      case "drop hung leader" -> dropFromIsr(settings, 1, it -> it.disk(1).setHung(true));
      case "find corruption" -> findCorruption(settings);
      default -> throw new IllegalArgumentException(probe);
    };
  }

  private static long replicate(Map<String, String> settings, int backlog, long latencyMs) {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of(), settings);
    topic.cluster.link(2, 1).slowBy(latencyMs * MS_NS);
    WireClient client = topic.cluster.connect(1);
    for (int i = 0; i < backlog; i++) {
      client.ask(9, Topics.request(1, "t", Map.of(0, Topics.batch(10))));
    }
    return msOf(topic.cluster.world(), () -> topic.produce(4));
  }

  private static long dropFromIsr(
      Map<String, String> settings, int node, Consumer<ReplicatedTopic> fault) {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of(), settings);
    topic.produce(1);
    fault.accept(topic);
    topic.cluster.connect(1).send(9, Topics.request(1, "t", Map.of(0, Topics.batch(10))));
    return msUntilOutOfSync(topic, node);
  }

  /**
   * Measures how long it takes to detect corruption in an unread segment that was already verified
   * once.
   */
  private static long findCorruption(Map<String, String> settings) {
    ReplicatedTopic topic = new ReplicatedTopic(Map.of(), settings);
    topic.produce(2);
    topic.stop(3);
    topic.start(3);
    topic.pass(3);
    assertThat(topic.partition().isr()).contains(3);
    try {
      topic.damage(3, ReplicatedTopic.FIRST_SEGMENT, "flip 75");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return msUntilOutOfSync(topic, 3);
  }

  private static long msUntilOutOfSync(ReplicatedTopic topic, int node) {
    SimulatedWorld world = topic.cluster.world();
    // Looks after every event, because a repaired replica is back within milliseconds.
    BooleanSupplier isOut = () -> !topic.partition().isr().contains(node);
    return msOf(world, () -> assertThat(world.runUntil(isOut, 60_000 * MS_NS)).isTrue());
  }

  /**
   * The resigning leader's preferred successor cannot reach the other voters, so its second choice
   * is elected.
   */
  private static long resign(Map<String, String> settings) {
    SimulatedQuorum quorum = SimulatedQuorum.ofVoters(7, 5);
    var started = IntStream.rangeClosed(1, 5).mapToObj(it -> quorum.begin(it, settings)).toList();
    started.forEach(quorum::await);
    int old = IntStream.rangeClosed(1, 5).filter(it -> leads(quorum, it)).findAny().orElseThrow();
    List<Integer> others = IntStream.rangeClosed(1, 5).filter(it -> it != old).boxed().toList();
    others.stream().skip(1).forEach(it -> quorum.link(others.getFirst(), it).cut());
    var _ = quorum.await(started.get(old - 1)).stop();
    return msOf(
        quorum.world(),
        () ->
            quorum.await(
                () -> {
                  quorum.world().runFor(500 * MS_NS);
                  return others.stream().skip(1).anyMatch(it -> leads(quorum, it));
                }));
  }

  private static long failOver(SimulatedQuorum quorum, Map<String, String> settings) {
    start(quorum, settings, 1, 2, 3);
    int old = IntStream.of(1, 2, 3).filter(it -> leads(quorum, it)).findAny().orElseThrow();
    quorum.vanish(old);
    return msOf(
        quorum.world(),
        () ->
            quorum.await(
                () -> {
                  quorum.world().runFor(500 * MS_NS);
                  return IntStream.of(1, 2, 3).anyMatch(it -> it != old && leads(quorum, it));
                }));
  }

  private static long joinLate(SimulatedQuorum quorum, Map<String, String> settings) {
    start(quorum, settings, 1, 2);
    Topics topics = new Topics(quorum.connect(1));
    IntStream.range(0, 40).forEach(it -> topics.create("t" + it, 1));
    var joined = quorum.begin(3, settings);
    Stream.of(1, 2).forEach(it -> quorum.link(3, it).slowBy(150 * MS_NS));
    return msOf(quorum.world(), () -> quorum.await(joined));
  }

  private static boolean leads(SimulatedQuorum quorum, int node) {
    var log =
        new DescribeQuorumRequest.TopicData()
            .topicName("__cluster_metadata")
            .partitions(List.of(new DescribeQuorumRequest.PartitionData()));
    DescribeQuorumResponse response =
        quorum.connectToController(node).ask(2, new DescribeQuorumRequest().topics(List.of(log)));
    return response.topics().stream().anyMatch(it -> it.partitions().getFirst().leaderId() == node);
  }

  private static void start(SimulatedQuorum quorum, Map<String, String> settings, int... nodes) {
    IntStream.of(nodes).mapToObj(it -> quorum.begin(it, settings)).toList().forEach(quorum::await);
  }

  private static long msOf(SimulatedWorld world, Runnable work) {
    long startNs = world.nowNs();
    work.run();
    return (world.nowNs() - startNs) / MS_NS;
  }
}
