package io.barnabas.mirror;

import io.barnabas.environment.Exchange;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.environment.Transport.Listening;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A node that advertises only some versions of its APIs. */
record FewerVersions(Transport transport, Map<ApiKey, Integer> highest) implements Transport {
  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    return transport.listen(
        address,
        connection -> {
          FrameHandler handler = acceptor.accept(connection);
          return new FrameHandler() {
            @Override
            public void onFrame(Exchange exchange) {
              RequestFrame request = RequestFrame.read(exchange.frame().duplicate());
              if (request.apiKey() != ApiKey.API_VERSIONS || highest.isEmpty()) {
                handler.onFrame(exchange);
                return;
              }
              exchange.release();
              exchange.respond(
                  ResponseFrame.encode(
                      request.correlationId(), ApiKey.API_VERSIONS, request.version(), versions()));
            }

            @Override
            public void onClosed() {
              handler.onClosed();
            }
          };
        });
  }

  private ApiVersionsResponse versions() {
    return new ApiVersionsResponse()
        .apiKeys(
            Stream.of(ApiKey.values())
                .map(
                    it ->
                        new ApiVersionsResponse.ApiVersion()
                            .apiKey(it.id())
                            .maxVersion(
                                highest.getOrDefault(it, (int) it.highestVersion()).shortValue()))
                .filter(it -> it.maxVersion() >= 0)
                .toList());
  }

  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    return transport.connect(shard, address, handler);
  }
}
