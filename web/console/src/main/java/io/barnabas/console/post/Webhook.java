package io.barnabas.console.post;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.outgoing.HttpCaller;
import io.barnabas.console.outgoing.Url;
import io.barnabas.console.web.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Posts JSON over HTTP, and checks that it was accepted. */
final class Webhook {
  private static final int MAX_RESPONSE_BYTES = 16 << 10;
  private static final int MAX_REASON_CHARS = 200;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final long RATE_LIMIT_SECONDS = 60;
  private static final long MAX_RATE_LIMIT_SECONDS = 600;

  /** The rate-limit error codes: 45009 is WeChat's, and the others are DingTalk's. */
  private static final Set<Integer> RATE_LIMITED = Set.of(130101, 410100, 660026, 45009);

  private Webhook() {}

  /**
   * @param timeout the time limit for the whole exchange
   * @throws IOException if the webhook is unreachable or rejects the message
   */
  static void post(Channel channel, Object body, Duration timeout) throws IOException {
    Url target = channel.target();
    String query = signed(target.query(), channel.secret(), System.currentTimeMillis());
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json; charset=utf-8")
            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body)));
    ByteArrayOutputStream start = new ByteArrayOutputStream();
    HttpResponse<Void> response;
    try (HttpCaller caller = new HttpCaller(List.of(target), timeout)) {
      response =
          caller.send(
              request,
              query,
              _ ->
                  BodySubscribers.ofByteArrayConsumer(
                      part -> part.ifPresent(it -> keep(start, it))));
    } catch (IOException e) {
      throw new IOException(target.host() + " " + e.getMessage(), e);
    }
    checkStatus(target.host(), response);
    checkBody(start.toByteArray());
  }

  private static void keep(ByteArrayOutputStream start, byte[] part) {
    start.write(part, 0, Math.min(part.length, MAX_RESPONSE_BYTES - start.size()));
  }

  /** Adds DingTalk's signature. It expires after an hour, so each attempt is signed again. */
  static String signed(String query, String secret, long nowMs) throws IOException {
    if (secret.isEmpty()) {
      return query;
    }
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
      byte[] signature = mac.doFinal((nowMs + "\n" + secret).getBytes(StandardCharsets.UTF_8));
      String sign =
          URLEncoder.encode(Base64.getEncoder().encodeToString(signature), StandardCharsets.UTF_8);
      String separator = query.isEmpty() ? "?" : "&";
      return query + separator + "timestamp=" + nowMs + "&sign=" + sign;
    } catch (GeneralSecurityException e) {
      throw new IOException("the request can't be signed", e);
    }
  }

  private static void checkStatus(String host, HttpResponse<?> response) throws IOException {
    String status = host + " responded with HTTP " + response.statusCode();
    if (response.statusCode() == TOO_MANY_REQUESTS) {
      long seconds =
          response
              .headers()
              .firstValue("Retry-After")
              .filter(it -> it.matches("\\d{1,9}"))
              .map(Long::parseLong)
              .orElse(RATE_LIMIT_SECONDS);
      throw new RateLimitedException(
          status, TimeUnit.SECONDS.toMillis(Math.clamp(seconds, 1, MAX_RATE_LIMIT_SECONDS)));
    }
    if (response.statusCode() > 500) {
      throw new IOException(status);
    }
    if (response.statusCode() >= 400) {
      throw new RefusedMessageException(status);
    }
    if (response.statusCode() >= 300) {
      throw new IOException(status + ": redirects are not followed");
    }
  }

  /** DingTalk and WeChat respond 200 to everything, and say in the body what is wrong. */
  private static void checkBody(byte[] body) throws IOException {
    JsonNode response = Json.document(body);
    if (response == null || response.path("errcode").asInt() == 0) {
      return;
    }
    int code = response.path("errcode").asInt();
    String told = response.path("errmsg").asText().replaceAll("\\p{Cntrl}", " ");
    String reason =
        told.substring(0, Math.min(told.length(), MAX_REASON_CHARS)) + " (errcode " + code + ")";
    throw RATE_LIMITED.contains(code)
        ? new RateLimitedException(reason, TimeUnit.SECONDS.toMillis(RATE_LIMIT_SECONDS))
        : new RefusedMessageException(reason);
  }
}
