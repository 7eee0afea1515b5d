package io.barnabas.client.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.FakeBroker;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.message.ListGroupsRequest;
import io.barnabas.protocol.message.ListGroupsResponse;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import io.barnabas.security.tls.TlsCapableTransport;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BrokerConnectionTest {
  private final ClientLoop loop = ClientLoop.start(ClientConfig.of("127.0.0.1:1", "test"));

  @AfterEach
  void stop() {
    loop.close();
  }

  private BrokerConnection open(String address) {
    Connections connections =
        new Connections(loop.shard(), loop.transport(), ChannelSettings.of("test"));
    return new BrokerConnection(loop, connections, BrokerAddress.parse(address), 60_000);
  }

  private MetadataResponse ask(String address) {
    return open(address).ask(new MetadataRequest(), MetadataResponse.class);
  }

  @Test
  void a_request_goes_out_in_the_highest_version_that_both_have() throws IOException {
    try (FakeBroker broker =
            new FakeBroker()
                .on(ApiKey.METADATA, _ -> new MetadataResponse().clusterId("c"))
                .withHighest(ApiKey.METADATA, 5);
        BrokerConnection connection = open(broker.address())) {
      MetadataResponse answer = connection.ask(new MetadataRequest(), MetadataResponse.class);
      assertThat(answer.clusterId()).isEqualTo("c");
      assertThat(broker.versionsReceived().getLast()).isEqualTo((short) 5);
    }
  }

  @Test
  void a_request_that_the_broker_lacks_is_refused_by_name() throws IOException {
    try (FakeBroker broker = new FakeBroker();
        BrokerConnection connection = open(broker.address())) {
      assertThatThrownBy(() -> connection.ask(new ListGroupsRequest(), ListGroupsResponse.class))
          .isInstanceOf(ClientException.class)
          .hasMessage("the broker at " + broker.address() + " does not serve ListGroups");
    }
  }

  @Test
  void where_nothing_listens_the_message_says_how_to_start_a_broker() throws IOException {
    String address;
    try (FakeBroker gone = new FakeBroker()) {
      address = gone.address();
    }
    assertThatThrownBy(() -> ask(address))
        .isInstanceOf(ConnectionException.class)
        .hasMessage("nothing listens at " + address + "; is the broker running?");
  }

  @Test
  void a_host_that_is_not_there_is_named() {
    assertThatThrownBy(() -> ask("no-such-host.invalid:9092"))
        .hasMessage("the host name 'no-such-host.invalid' can't be found; is it spelled right?");
  }

  @Test
  void a_connection_closed_by_the_broker_is_an_error() throws IOException {
    try (FakeBroker broker = new FakeBroker().onOrClose(ApiKey.METADATA, _ -> Optional.empty());
        BrokerConnection connection = open(broker.address())) {
      assertThatThrownBy(() -> connection.ask(new MetadataRequest(), MetadataResponse.class))
          .isInstanceOf(ConnectionException.class)
          .hasMessage(
              "the broker at "
                  + broker.address()
                  + " closed the connection during a Metadata request");
    }
  }

  @Test
  void a_peer_that_speaks_http_is_recognised_as_no_broker() throws IOException {
    assertThatOpeningFails("HTTP/1.1 400 Bad Request\r\n\r\n", "This is not a Kafka listener");
  }

  @Test
  void an_answer_to_another_request_is_an_error() throws IOException {
    assertThatOpeningFails("\0\0\0\6\0\0\0\7\0\0", "there is no request for response 7");
  }

  @Test
  void an_answer_that_is_no_message_is_an_error() throws IOException {
    assertThatOpeningFails("\0\0\0\7\0\0\0\0\0\0\0", "Malformed response");
  }

  private void assertThatOpeningFails(String answer, String message) throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> answerOnce(listener, answer));
      assertThatThrownBy(() -> ask("127.0.0.1:" + listener.getLocalPort()))
          .isInstanceOf(ConnectionException.class)
          .hasMessageContaining(message);
    }
  }

  private static void answerOnce(ServerSocket listener, String answer) {
    try (Socket socket = listener.accept()) {
      socket.getInputStream().read();
      socket.getOutputStream().write(answer.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1));
      socket.getInputStream().readAllBytes();
    } catch (IOException closed) {
      // The client has seen enough.
    }
  }

  @Test
  void answers_are_matched_when_two_requests_are_under_way() throws IOException {
    try (FakeBroker broker =
            new FakeBroker()
                .on(
                    ApiKey.METADATA,
                    request ->
                        new MetadataResponse()
                            .controllerId(((MetadataRequest) request).topics().size()));
        BrokerConnection connection = open(broker.address())) {
      MetadataRequest.MetadataRequestTopic topic =
          new MetadataRequest.MetadataRequestTopic().name("t");
      Answer<MetadataResponse> first =
          connection.send(
              new MetadataRequest().topics(List.of(topic)), MetadataResponse.class, (short) 9);
      Answer<MetadataResponse> second =
          connection.send(
              new MetadataRequest().topics(List.of(topic, topic)),
              MetadataResponse.class,
              (short) 9);
      assertThat(first.await().controllerId()).isEqualTo(1);
      assertThat(second.await().controllerId()).isEqualTo(2);
    }
  }

  @Test
  @Tag("slow")
  void close_notify_ends_a_request_though_the_socket_stays_open() throws Exception {
    Duration days = Duration.ofDays(2);
    Authority authority = Authority.create("CN=Test", Instant.now().minusSeconds(600), days);
    Identity proxy =
        authority.issue("CN=proxy", List.of("127.0.0.1"), Instant.now().minusSeconds(600), days);
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    keys.setKeyEntry("key", proxy.key(), new char[0], new Certificate[] {proxy.certificate()});
    KeyManagerFactory managers = KeyManagerFactory.getInstance("PKIX");
    managers.init(keys, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    Map<String, String> trust =
        Map.of(
            "ssl.truststore.type",
            "PEM",
            "ssl.truststore.certificates",
            authority.identity().certificatePem());
    var transport =
        ((TlsCapableTransport) loop.transport()).withTls(() -> TlsSettings.from(trust::get));
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        BrokerConnection connection =
            new BrokerConnection(
                loop,
                new Connections(loop.shard(), transport, ChannelSettings.of("test")),
                BrokerAddress.parse("127.0.0.1:" + listener.getLocalPort()),
                20_000)) {
      var response =
          CompletableFuture.supplyAsync(
              () -> connection.ask(new MetadataRequest(), MetadataResponse.class));
      try (Socket plain = listener.accept()) {
        Socket secured = context.getSocketFactory().createSocket(plain, null, false);
        assertThat(secured.getInputStream().read()).isZero();
        secured.shutdownOutput();

        assertThatThrownBy(response::join).hasMessageContaining("closed the connection");
      }
    }
  }
}
