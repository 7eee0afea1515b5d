package io.barnabas.conformance.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** A client for the HTTP proxy. Single quotes in request bodies stand for double quotes. */
record ProxyClient(int port, Map<String, String> headers) {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final ObjectMapper JSON = new ObjectMapper();

  record Reply(int status, JsonNode json, String retryAfter) {
    int code() {
      return json.path("error_code").asInt();
    }

    String message() {
      return json.path("message").asText();
    }

    /** Asserts that the produce request wrote all its records. */
    Reply written() {
      assertThat(status).as("%s", json).isEqualTo(200);
      assertThat(json.path("offsets"))
          .isNotEmpty()
          .allMatch(it -> it.path("error").isNull(), json.toString());
      return this;
    }
  }

  record Event(String name, String id, JsonNode data) {}

  /** An open stream of server-sent events. */
  record Events(BufferedReader lines) implements AutoCloseable {
    /** Skips heartbeats. */
    Event next() throws IOException {
      Map<String, String> fields = new HashMap<>(Map.of("event", "message"));
      while (!fields.containsKey("data")) {
        String line = lines.readLine();
        assertThat(line).as("the stream goes on").isNotNull();
        String[] parts = line.split(": ", 2);
        fields.put(parts[0], parts[parts.length - 1]);
      }
      return new Event(fields.get("event"), fields.get("id"), JSON.readTree(fields.get("data")));
    }

    Event next(String name) throws IOException {
      Event event = next();
      while (!event.name().equals(name)) {
        event = next();
      }
      return event;
    }

    @Override
    public void close() throws IOException {
      lines.close();
    }
  }

  ProxyClient(int port) {
    this(port, Map.of());
  }

  ProxyClient with(String header, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(header, value);
    return new ProxyClient(port, more);
  }

  ProxyClient as(String user, String password) {
    return with(
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
  }

  static JsonNode json(String text) throws IOException {
    return JSON.readTree(text.replace('\'', '"'));
  }

  /** Quotes a schema for use as a JSON string in a request body. */
  static String quoted(String text) {
    return "'" + text.replace("'", "\\'") + "'";
  }

  Reply produce(String topic, String format, String body) {
    return send(
        request("/topics/" + topic)
            .header("Content-Type", "application/vnd.kafka." + format + ".v2+json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"'))));
  }

  Reply produce(String topic, Object value) {
    return produce(topic, "json", "{'records':[{'value':" + value + "}]}");
  }

  Reply read(String topic, int partition, String query) {
    return get("/topics/" + topic + "/partitions/" + partition + "/records?" + query);
  }

  Reply get(String path) {
    return send(request(path));
  }

  Events stream(String topic, String query) throws IOException, InterruptedException {
    HttpResponse<InputStream> response =
        HTTP.send(
            request("/topics/" + topic + "/stream?" + query).build(),
            HttpResponse.BodyHandlers.ofInputStream());
    assertThat(response.headers().firstValue("Content-Type")).hasValue("text/event-stream");
    Events events = new Events(new BufferedReader(new InputStreamReader(response.body(), UTF_8)));
    assertThat(events.next().name()).isEqualTo("start");
    return events;
  }

  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    headers.forEach(request::header);
    return request;
  }

  private static Reply send(HttpRequest.Builder request) {
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Reply(
          response.statusCode(),
          JSON.readTree(response.body()),
          response.headers().firstValue("Retry-After").orElse(""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
