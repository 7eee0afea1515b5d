package io.barnabas.conformance.mirror;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.SaslAuthenticateRequest;
import io.barnabas.protocol.message.SaslAuthenticateResponse;
import io.barnabas.protocol.message.SaslHandshakeRequest;
import io.barnabas.protocol.message.SaslHandshakeResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Imitates Amazon MSK's IAM authentication: accepts a login with the test's key id, then forwards
 * all traffic to the broker.
 */
final class IamGate implements AutoCloseable {
  static final String KEY_ID = "AKIDEXAMPLE";

  /** The SASL mechanisms of the accepted logins. */
  final List<String> logins = new CopyOnWriteArrayList<>();

  private final ServerSocket server;
  private final int brokerPort;

  IamGate(int port, int brokerPort) throws IOException {
    this.brokerPort = brokerPort;
    server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    quietly(
        () -> {
          while (!server.isClosed()) {
            Socket client = server.accept();
            quietly(() -> serve(client));
          }
        });
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void quietly(Work work) {
    Thread.startVirtualThread(
        () -> {
          try {
            work.run();
          } catch (IOException _) {
            // One side has closed.
          }
        });
  }

  private void serve(Socket client) throws IOException {
    try (client;
        Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort)) {
      RequestFrame handshake = read(client);
      String mechanism = ((SaslHandshakeRequest) handshake.readBody()).mechanism();
      write(client, handshake, new SaslHandshakeResponse().mechanisms(List.of(mechanism)));
      RequestFrame login = read(client);
      String token =
          StandardCharsets.UTF_8
              .decode(((SaslAuthenticateRequest) login.readBody()).authBytes())
              .toString();
      boolean isBearer = mechanism.equals("OAUTHBEARER");
      String signed =
          isBearer
              ? new String(
                  Base64.getUrlDecoder().decode(token.split("[ \u0001]", -1)[2]),
                  StandardCharsets.UTF_8)
              : token;
      if (!Stream.of(KEY_ID, "eu-west-1", "kafka-cluster", "x-amz-signature")
          .allMatch(it -> signed.toLowerCase(Locale.ROOT).contains(it.toLowerCase(Locale.ROOT)))) {
        write(
            client,
            login,
            new SaslAuthenticateResponse()
                .errorCode(ErrorCode.SASL_AUTHENTICATION_FAILED.code())
                .errorMessage("Access denied"));
        return;
      }
      logins.add(mechanism);
      String answer = isBearer ? "" : "{\"version\":\"2020_10_22\",\"request-id\":\"1\"}";
      write(
          client,
          login,
          new SaslAuthenticateResponse().authBytes(StandardCharsets.UTF_8.encode(answer)));
      quietly(() -> broker.getInputStream().transferTo(client.getOutputStream()));
      client.getInputStream().transferTo(broker.getOutputStream());
    }
  }

  private static RequestFrame read(Socket client) throws IOException {
    DataInputStream in = new DataInputStream(client.getInputStream());
    return RequestFrame.read(ByteBuffer.wrap(in.readNBytes(in.readInt())));
  }

  private static void write(Socket client, RequestFrame request, Message response)
      throws IOException {
    ByteBuffer frame =
        ResponseFrame.encode(request.correlationId(), request.apiKey(), request.version(), response)
            .bytes();
    client
        .getOutputStream()
        .write(
            ByteBuffer.allocate(4 + frame.remaining())
                .putInt(frame.remaining())
                .put(frame)
                .array());
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
