package io.barnabas.registry.proxy;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.network.PeerLogLimit;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.HttpJson;
import io.barnabas.registry.http.HttpLimits;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.http.Routes;
import java.util.Map;
import java.util.Optional;

/** The HTTP proxy's routes, and the client behind them. */
public final class HttpProxy implements AutoCloseable {
  public static final String MEDIA_TYPE = "application/vnd.kafka.v2+json";

  private static final int MB = 1 << 20;

  private final Cluster cluster;
  private final Routes routes;

  public HttpProxy(ListenerAccess access, Optional<Registry> registry, HttpLimits limits) {
    cluster =
        access.connect(ListenerAccess.PROXY_CLIENT_ID, (int) RetrySleeper.PATIENCE.toMillis());
    ProxyTopics topics = new ProxyTopics(cluster, access);
    ProxySchemas schemas = new ProxySchemas(registry, limits.memoryBytes() / 8);
    ProxyQuotas quotas = new ProxyQuotas(access);
    PartitionLeaders leaders = new PartitionLeaders(cluster, new PeerLogLimit());
    PageReader pages = new PageReader(leaders, schemas, limits);
    // The producer buffer needs no budget of its own: its records are already counted in their
    // requests' memory.
    int bufferBytes =
        Math.clamp(limits.memoryBytes() / 2, 4 * limits.bodyBytes(), Integer.MAX_VALUE);
    ProduceRoute produce =
        new ProduceRoute(
            topics,
            schemas,
            quotas,
            new SharedProducer(cluster, bufferBytes),
            new HttpJson(limits.jsonTokens()));
    // The default is 16 MB if the heap is at least 400 MB.
    int maxBody =
        access
            .config()
            .httpMaxBodyBytes()
            .orElse(Math.clamp(limits.memoryBytes() * 4 / 5, 2 * MB, 16 * MB));
    Routes.Upload upload =
        (request, body) -> translated(it -> produce.produce(it, body)).handle(request);
    routes =
        new Routes()
            .get("/", _ -> Response.json(Map.of()))
            .get("/topics", translated(request -> Response.json(topics.names(request.caller()))))
            .upload("/topics/{topic}", maxBody, upload)
            .upload("/topics/{topic}/partitions/{partition}", maxBody, upload)
            .get(
                "/topics/{topic}/partitions/{partition}/records",
                translated(new ReadRoute(topics, leaders, pages, schemas, quotas)::read))
            .get(
                "/topics/{topic}/stream",
                translated(new StreamRoute(topics, leaders, pages, schemas, quotas)::open));
  }

  private static Routes.Handler translated(Routes.Handler handler) {
    return request -> {
      try {
        return handler.handle(request);
      } catch (ClientException e) {
        throw errorOf(e);
      }
    };
  }

  static HttpError errorOf(ClientException failure) {
    return new HttpError(
        failure.isRetriable() ? 50301 : 50002, "Kafka error: " + failure.getMessage());
  }

  public Routes routes() {
    return routes;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
