package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** A client for the console's HTTP API. Single quotes in request bodies stand for double quotes. */
public record ConsoleApi(String url, String cookie) {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final ObjectMapper JSON = new ObjectMapper();

  public ConsoleApi(String url) {
    this(url, "visitor=new");
  }

  /** Gives the console its first password, and returns a client that is logged in. */
  ConsoleApi withFirstPassword() {
    var response =
        send(
            "POST",
            "/api/password",
            "{\"password\":\"wonderland\"}",
            HttpResponse.BodyHandlers.ofString());
    return new ConsoleApi(
        url, response.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0]);
  }

  public <T> HttpResponse<T> send(
      String method, String path, String body, HttpResponse.BodyHandler<T> handler) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + path))
            .header("Cookie", cookie)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    return HTTP.sendAsync(request, handler).join();
  }

  public HttpResponse<String> response(String path) {
    return send("GET", path, "", HttpResponse.BodyHandlers.ofString());
  }

  public String get(String path) {
    return response(path).body();
  }

  public String post(String path, String body) {
    return send("POST", path, body.replace('\'', '"'), HttpResponse.BodyHandlers.ofString()).body();
  }

  public JsonNode json(String path) {
    String body = get(path);
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      throw new AssertionError(path + ": " + body, e);
    }
  }

  public static String sqlPath(String query) {
    return "/api/sql?query=" + URLEncoder.encode(query, UTF_8);
  }

  /** Runs a SQL query and returns the last server-sent event. */
  public String sql(String query) {
    String events = get(sqlPath(query));
    return events.substring(events.lastIndexOf("event: "));
  }
}
