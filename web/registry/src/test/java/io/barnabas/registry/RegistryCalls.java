package io.barnabas.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.api.RegistryApi;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.Base64;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** Calls a registry over HTTP. JSON is written and shown with single quotes. */
public record RegistryCalls(String url, String user) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final JsonMapper JSON = new JsonMapper();

  public record Reply(int status, String body) {
    public JsonNode json() {
      assertThat(status).as(body).isEqualTo(200);
      return parse(body);
    }

    public String text() {
      return json().toString().replace('"', '\'');
    }

    public int error() {
      assertThat(status).as(body).isNotEqualTo(200);
      int code = parse(body).get("error_code").intValue();
      assertThat(Integer.toString(code)).startsWith(Integer.toString(status));
      return code;
    }

    public int id() {
      return json().get("id").intValue();
    }
  }

  private static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException e) {
      throw new AssertionError(json, e);
    }
  }

  /** An Avro record of int fields; a name that ends in ? has a default. */
  public static String avro(String name, String... fields) {
    return Arrays.stream(fields)
        .map(
            it ->
                "{'name':'%s','type':'int'%s}"
                    .formatted(it.replace("?", ""), it.endsWith("?") ? ",'default':0" : ""))
        .collect(
            Collectors.joining(",", "{'type':'record','name':'" + name + "','fields':[", "]}"));
  }

  /** A body with a schema, and further fields such as {@code 'id':3}. */
  public static ObjectNode body(String schema, String... fields) {
    ObjectNode body = (ObjectNode) parse("{" + String.join(",", fields).replace('\'', '"') + "}");
    return body.put("schema", schema.replace('\'', '"'));
  }

  /** Returns a client for another user. Each test user's password equals the user name. */
  public RegistryCalls as(String other) {
    return new RegistryCalls(url, other);
  }

  public Reply register(String subject, String schema, String... fields) {
    return post("/subjects/" + subject + "/versions", body(schema, fields));
  }

  public Reply get(String path) {
    return call("GET", path, "");
  }

  public Reply post(String path, JsonNode body) {
    return call("POST", path, body.toString());
  }

  public Reply put(String path, String body) {
    return call("PUT", path, body.replace('\'', '"'));
  }

  public Reply delete(String path) {
    return call("DELETE", path, "");
  }

  /** Retries on HTTP 503, as clients do. */
  public Reply call(String method, String path, String body) {
    AtomicReference<Reply> reply = new AtomicReference<>();
    RegistryNode.await(() -> reply.updateAndGet(_ -> once(method, path, body)).status() != 503);
    return reply.get();
  }

  public Reply once(String method, String path, String body) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url).resolve(path))
            .header("Content-Type", RegistryApi.MEDIA_TYPE)
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!user.isEmpty()) {
      byte[] login = (user + ":" + user).getBytes(UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    try {
      HttpResponse<String> response =
          HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Reply(response.statusCode(), response.body());
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(method + " " + path, e);
    }
  }
}
