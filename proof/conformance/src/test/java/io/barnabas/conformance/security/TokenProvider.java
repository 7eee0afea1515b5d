package io.barnabas.conformance.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;

/**
 * Plays a provider of OAuth: publishes its key, and signs a token for each client whose secret is
 * its name with "-secret". Kafka's clients ask only an address that a property of the JVM allows,
 * so all tests share it.
 */
public final class TokenProvider {
  static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  public static final TokenProvider SHARED = new TokenProvider();

  private final KeyPair keys;
  private final HttpServer server;

  private TokenProvider() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      keys = generator.generateKeyPair();
      server = HttpServer.create(new InetSocketAddress("127.0.0.1", Ports.free()), 0);
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException(e);
    }
    server.createContext("/keys", this::publish);
    server.createContext("/token", this::issue);
    Thread.ofPlatform().daemon().start(server::start); // so that its thread is a daemon too
    System.setProperty(ALLOWED, url("/token") + "," + url("/keys"));
  }

  String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  public Map<String, String> brokerSettings() {
    return Map.of(
        "sasl.oauthbearer.jwks.endpoint.url",
        url("/keys"),
        "sasl.oauthbearer.token.endpoint.url",
        url("/token"),
        "sasl.oauthbearer.expected.issuer",
        "castle",
        "sasl.oauthbearer.expected.audience",
        "kafka");
  }

  static String loginModule(String client) {
    return "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId=\"%1$s\" clientSecret=\"%1$s-secret\";"
        .formatted(client);
  }

  private void publish(HttpExchange exchange) throws IOException {
    RSAPublicKey key = (RSAPublicKey) keys.getPublic();
    answer(
        exchange,
        200,
        json(
            "{'keys':[{'kty':'RSA','kid':'1','n':'%s','e':'AQAB'}]}"
                .formatted(base64(key.getModulus().toByteArray()))));
  }

  private void issue(HttpExchange exchange) throws IOException {
    String basic =
        exchange.getRequestHeaders().getFirst("Authorization").substring("Basic ".length());
    String[] account = new String(Base64.getDecoder().decode(basic.strip()), UTF_8).split(":", 2);
    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    if (account[1].equals(account[0] + "-secret")
        && form.contains("grant_type=client_credentials")) {
      answer(
          exchange,
          200,
          json("{'access_token':'%s','expires_in':600}".formatted(token(account[0]))));
    } else {
      answer(exchange, 401, json("{'error':'invalid_client'}"));
    }
  }

  public String token(String subject) {
    return token(subject, Instant.now());
  }

  /** One that is valid for ten minutes. */
  public String token(String subject, Instant issued) {
    return token(subject, issued, "");
  }

  /**
   * @param more further claims, each after a comma and with single quotes
   */
  String token(String subject, Instant issued, String more) {
    long now = issued.getEpochSecond();
    String claims =
        "{'sub':'%s','iss':'castle','aud':'kafka','iat':%d,'exp':%d%s}"
            .formatted(subject, now, now + 600, more);
    String signed = base64(json("{'alg':'RS256','kid':'1'}")) + "." + base64(json(claims));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(keys.getPrivate());
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
