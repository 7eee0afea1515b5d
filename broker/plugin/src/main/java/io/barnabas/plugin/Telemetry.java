package io.barnabas.plugin;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.config.PluginSettings;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TelemetryTooLargeException;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.GetTelemetrySubscriptionsRequest;
import org.apache.kafka.common.requests.PushTelemetryRequest;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.telemetry.ClientTelemetry;
import org.apache.kafka.server.telemetry.ClientTelemetryContext;
import org.apache.kafka.server.telemetry.ClientTelemetryExporter;
import org.apache.kafka.server.telemetry.ClientTelemetryExporterProvider;
import org.apache.kafka.server.telemetry.ClientTelemetryPayload;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the metrics that clients push to the plugins in {@code metric.reporters} (KIP-714).
 * Thread-safe.
 */
public final class Telemetry {
  private static final Logger log = LoggerFactory.getLogger(Telemetry.class);

  /** The same limit as in Kafka. Evicting a client only lets it push too early once. */
  private static final int MAX_CLIENTS = 16_384;

  private static final List<Byte> COMPRESSIONS =
      List.of(
          CompressionType.ZSTD.id,
          CompressionType.LZ4.id,
          CompressionType.GZIP.id,
          CompressionType.SNAPPY.id);

  private final List<Receiver> receivers;
  private final Peers peers;
  private final int maxBytes;
  private final int nodeId;
  private final LinkedHashMap<Uuid, LastPush> clients = new LinkedHashMap<>(16, 0.75f, true);

  private record Receiver(
      Plugin plugin, MetricsReporter reporter, ClientTelemetryExporter exporter) {}

  private record LastPush(int subscription, long atNs, boolean wasFinal) {}

  private record Context(int pushIntervalMs, AuthorizableRequestContext authorizableRequestContext)
      implements ClientTelemetryContext {}

  private record Payload(
      Uuid clientInstanceId, boolean isTerminating, String contentType, ByteBuffer data)
      implements ClientTelemetryPayload {}

  private Telemetry(List<Receiver> receivers, Peers peers, PluginSettings settings) {
    this.receivers = receivers;
    this.peers = peers;
    this.maxBytes = PluginSettings.numberOf(settings.originals(), "telemetry.max.bytes");
    this.nodeId = settings.config().nodeId();
  }

  static Optional<Telemetry> of(
      PluginSettings settings, Function<String, Plugin> named, Peers peers) {
    List<Receiver> receivers = new ArrayList<>();
    for (String name : settings.reporters()) {
      // A properties file from Kafka may list reporters of broker metrics, which must not prevent
      // startup.
      if (receives(PluginLoader.of(settings.originals()), name)) {
        Plugin plugin = named.apply(name);
        MetricsReporter reporter =
            plugin.configured(
                MetricsReporter.class, PluginSettings.REPORTERS, settings.originals());
        receivers.add(new Receiver(plugin, reporter, plugin.start(() -> exporterOf(reporter))));
      } else {
        log.warn(
            "Ignoring {} of metric.reporters: it was not found, or receives no client telemetry. Read the broker's metrics by JMX or at /metrics",
            name);
      }
    }
    return receivers.isEmpty()
        ? Optional.empty()
        : Optional.of(new Telemetry(receivers, peers, settings));
  }

  @SuppressWarnings("removal") // most receivers implement the older interface
  private static boolean receives(PluginLoader loader, String name) {
    Class<?> type;
    try {
      type = loader.loadClass(name);
    } catch (ClassNotFoundException | LinkageError e) {
      log.warn("Can't load {}: {}", name, e.toString());
      return false;
    }
    return ClientTelemetryExporterProvider.class.isAssignableFrom(type)
        || ClientTelemetry.class.isAssignableFrom(type);
  }

  @SuppressWarnings("removal")
  private static ClientTelemetryExporter exporterOf(MetricsReporter reporter) {
    reporter.contextChange(new KafkaMetricsContext("kafka.server"));
    reporter.init(List.of());
    if (reporter instanceof ClientTelemetryExporterProvider provider) {
      return provider.clientTelemetryExporter();
    }
    var receiver = ((ClientTelemetry) reporter).clientReceiver();
    return (context, payload) ->
        receiver.exportMetrics(context.authorizableRequestContext(), payload);
  }

  /** Tells the reporters which cluster this is. */
  public CompletionStage<?> start(String clusterId) {
    var labels =
        new KafkaMetricsContext(
            "kafka.server", Map.of("kafka.cluster.id", clusterId, "kafka.node.id", nodeId));
    return Stages.all(
        receivers,
        it ->
            it.plugin()
                .starting(
                    () -> {
                      it.reporter().contextChange(labels);
                      if (it.reporter() instanceof ClusterResourceListener listener) {
                        listener.onUpdate(new ClusterResource(clusterId));
                      }
                      return true;
                    }));
  }

  /** Handles GetTelemetrySubscriptions and PushTelemetry. */
  public CompletionStage<Message> answer(
      Asker asker, Message request, ClusterImage image, Executor back) {
    AbstractRequest copy = KafkaMessages.theirs(asker.api(), request);
    return receivers
        .getFirst()
        .plugin()
        .<ApiMessage>call(
            back,
            () ->
                copy instanceof PushTelemetryRequest push
                    ? push.errorResponse(0, push(asker, push, image)).data()
                    : subscribe(
                        asker,
                        ((GetTelemetrySubscriptionsRequest) copy).data().clientInstanceId(),
                        image))
        .exceptionally(
            recovery(_ -> copy.getErrorResponse(Errors.INVALID_RECORD.exception()).data()))
        .thenApply(response -> KafkaMessages.ours(asker.api(), response));
  }

  private ApiMessage subscribe(Asker asker, Uuid given, ClusterImage image) {
    Uuid id = given.equals(Uuid.ZERO_UUID) ? Uuid.randomUuid() : given;
    TelemetrySubscription wanted = TelemetrySubscription.of(image, asker, id.toString());
    return new GetTelemetrySubscriptionsResponseData()
        .setClientInstanceId(id)
        .setSubscriptionId(wanted.id())
        .setRequestedMetrics(wanted.metrics())
        .setPushIntervalMs(wanted.intervalMs())
        .setAcceptedCompressionTypes(COMPRESSIONS)
        .setTelemetryMaxBytes(maxBytes)
        .setDeltaTemporality(true);
  }

  private Errors push(Asker asker, PushTelemetryRequest request, ClusterImage image) {
    PushTelemetryRequestData push = request.data();
    TelemetrySubscription wanted =
        TelemetrySubscription.of(image, asker, push.clientInstanceId().toString());
    Errors error = admit(push, wanted);
    if (error != Errors.NONE || !push.metrics().hasRemaining()) {
      return error;
    }
    ByteBuffer metrics;
    try {
      metrics = request.metricsData(maxBytes);
    } catch (RuntimeException e) {
      return e instanceof TelemetryTooLargeException
          ? Errors.TELEMETRY_TOO_LARGE
          : Errors.INVALID_RECORD;
    }
    Context context = new Context(wanted.intervalMs(), peers.contextOf(asker));
    for (Receiver it : receivers) {
      Payload payload =
          new Payload(
              push.clientInstanceId(),
              push.terminating(),
              request.metricsContentType(),
              ByteBuffer.wrap(Utils.toArray(metrics)));
      it.plugin().run(Executors.callable(() -> it.exporter().exportMetrics(context, payload)));
    }
    return Errors.NONE;
  }

  private synchronized Errors admit(PushTelemetryRequestData push, TelemetrySubscription wanted) {
    LastPush last = clients.get(push.clientInstanceId());
    long nowNs = System.nanoTime();
    if (Uuid.RESERVED.contains(push.clientInstanceId()) || (last != null && last.wasFinal())) {
      return Errors.INVALID_REQUEST;
    }
    if (push.subscriptionId() != wanted.id()) {
      return Errors.UNKNOWN_SUBSCRIPTION_ID;
    }
    if (last != null
        && last.subscription() == wanted.id()
        && !push.terminating()
        && TimeUnit.NANOSECONDS.toMillis(nowNs - last.atNs()) < wanted.intervalMs()) {
      return Errors.THROTTLING_QUOTA_EXCEEDED;
    }
    if (push.compressionType() != CompressionType.NONE.id
        && !COMPRESSIONS.contains(push.compressionType())) {
      return Errors.UNSUPPORTED_COMPRESSION_TYPE;
    }
    boolean fits = push.metrics().remaining() <= maxBytes;
    clients.put(
        push.clientInstanceId(), new LastPush(wanted.id(), nowNs, fits && push.terminating()));
    if (clients.size() > MAX_CLIENTS) {
      clients.pollFirstEntry();
    }
    return fits ? Errors.NONE : Errors.TELEMETRY_TOO_LARGE;
  }
}
