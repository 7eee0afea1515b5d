package io.barnabas.plugin;

import static io.barnabas.plugin.PluginNode.CALLS;
import static io.barnabas.plugin.PluginNode.DIRECT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.GetTelemetrySubscriptionsRequest;
import io.barnabas.protocol.message.GetTelemetrySubscriptionsResponse;
import io.barnabas.protocol.message.PushTelemetryRequest;
import io.barnabas.protocol.message.PushTelemetryResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsContext;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TelemetryTest {
  @AutoClose private final PluginNode node = new PluginNode();
  private final Telemetry telemetry =
      node.start(
              "metric.reporters=com.acme.Absent," + Collector.class.getName(),
              "telemetry.max.bytes=100")
          .telemetry()
          .orElseThrow();
  private ClusterImage image = ClusterImage.empty("cluster");

  public static final class Collector implements MetricsReporter, ClientTelemetryExporterProvider {
    private volatile String cluster = "";

    @Override
    public ClientTelemetryExporter clientTelemetryExporter() {
      return (context, payload) -> {
        String text = UTF_8.decode(payload.data()).toString();
        if (text.equals("poison")) {
          throw new IllegalStateException("can't export");
        }
        CALLS.add(cluster + " " + context.authorizableRequestContext().clientId() + " " + text);
      };
    }

    @Override
    public void contextChange(MetricsContext context) {
      cluster = context.contextLabels().get("kafka.cluster.id");
    }

    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void init(List<KafkaMetric> metrics) {}

    @Override
    public void metricChange(KafkaMetric metric) {}

    @Override
    public void metricRemoval(KafkaMetric metric) {}

    @Override
    public void close() {}
  }

  private Message ask(Message request) {
    Asker asker = PluginNode.asker(Principal.ANONYMOUS, ApiKey.forId(request.apiKey()));
    return Plugins.await(telemetry.answer(asker, request, image, DIRECT));
  }

  private GetTelemetrySubscriptionsResponse wanted() {
    return (GetTelemetrySubscriptionsResponse) ask(new GetTelemetrySubscriptionsRequest());
  }

  /** The first push of a new client. */
  private PushTelemetryRequest fresh(String metrics) {
    var wanted = wanted();
    return new PushTelemetryRequest()
        .clientInstanceId(wanted.clientInstanceId())
        .subscriptionId(wanted.subscriptionId())
        .metrics(UTF_8.encode(metrics));
  }

  private PushTelemetryRequest zipped(String metrics) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(metrics.getBytes(UTF_8));
    }
    return fresh("").compressionType((byte) 1).metrics(ByteBuffer.wrap(bytes.toByteArray()));
  }

  private ErrorCode push(PushTelemetryRequest request) {
    return ErrorCode.forCode(((PushTelemetryResponse) ask(request)).errorCode());
  }

  private void subscribe(String name, Map<String, String> configs) {
    ImageDelta delta = new ImageDelta(image);
    var resource = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, name);
    configs.forEach((key, value) -> delta.replay(resource.record(key, value)));
    image = delta.apply();
  }

  @Test
  void aClientGetsTheMetricsOfAllMatchingSubscriptionsAtTheShortestInterval() {
    assertThat(wanted().requestedMetrics()).isEmpty();
    subscribe("everybody", Map.of("metrics", "b", "interval.ms", "9000"));
    subscribe(
        "acme",
        Map.of("metrics", "a,b", "interval.ms", "5000", "match", "client_software_name=ac.*"));
    subscribe(
        "others",
        Map.of(
            "metrics", "c", "interval.ms", "100", "match", "client_id=app,client_source_port=47"));
    assertThat(wanted().requestedMetrics()).containsExactly("a", "b");
    assertThat(wanted().pushIntervalMs()).isEqualTo(5000);
    assertThat(wanted().telemetryMaxBytes()).isEqualTo(100);
    subscribe("all", Map.of("metrics", "*"));
    assertThat(wanted().requestedMetrics()).containsExactly("*");
  }

  @Test
  void pushesAreChecked() {
    String full = "x".repeat(100);
    PushTelemetryRequest good = fresh(full);
    PushTelemetryRequest large = fresh(full + "x").terminating(true);
    assertThat(push(good)).isEqualTo(ErrorCode.NONE);
    assertThat(push(good)).isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
    assertThat(push(fresh(full).subscriptionId(0))).isEqualTo(ErrorCode.UNKNOWN_SUBSCRIPTION_ID);
    assertThat(List.of(push(large), push(large))).containsOnly(ErrorCode.TELEMETRY_TOO_LARGE);
    assertThat(push(fresh(full).compressionType((byte) 9)))
        .isEqualTo(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);
    assertThat(push(fresh(full).compressionType((byte) 1))).isEqualTo(ErrorCode.INVALID_RECORD);
    assertThat(push(new PushTelemetryRequest())).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(CALLS).containsExactly("cluster app " + full);
  }

  @Test
  void aClientMayPushEarlyAfterAChangeAndOnceAtItsEnd() {
    PushTelemetryRequest push = fresh("m");
    assertThat(push(push)).isEqualTo(ErrorCode.NONE);
    subscribe("new", Map.of("metrics", "a"));
    assertThat(push(push)).isEqualTo(ErrorCode.UNKNOWN_SUBSCRIPTION_ID);
    assertThat(push(push.subscriptionId(wanted().subscriptionId()))).isEqualTo(ErrorCode.NONE);
    assertThat(push(push.terminating(true))).isEqualTo(ErrorCode.NONE);
    assertThat(push(push)).isEqualTo(ErrorCode.INVALID_REQUEST);
  }

  @Test
  void aReceiverGetsMetricsDecompressedAndWithinTheLimit() throws IOException {
    assertThat(push(zipped("small"))).isEqualTo(ErrorCode.NONE);
    assertThat(push(zipped("x".repeat(101)))).isEqualTo(ErrorCode.TELEMETRY_TOO_LARGE);
    assertThat(CALLS).containsExactly("cluster app small");
  }

  @Test
  void aReceiverThatThrowsIsCountedAndTheRecordIsInvalid() {
    assertThat(push(fresh("poison"))).isEqualTo(ErrorCode.INVALID_RECORD);
    assertThat(node.failuresOf(Collector.class)).isOne();
  }
}
