package io.barnabas.console.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import io.barnabas.console.outgoing.HttpCaller;
import io.barnabas.console.outgoing.Url;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the OIDC library's requests through the console's HTTP client, which supports proxies and
 * pinned certificates.
 */
record ProviderCalls(Url issuer) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  HTTPResponse get(URI address) throws IOException {
    return send(new HTTPRequest(HTTPRequest.Method.GET, address));
  }

  /** The body of a successful response. */
  String read(URI address) throws IOException {
    HTTPResponse response = get(address);
    if (!response.indicatesSuccess()) {
      throw new IOException(
          "%s responds with HTTP %d".formatted(address, response.getStatusCode()));
    }
    return response.getBody();
  }

  HTTPResponse send(HTTPRequest request) throws IOException {
    Url server = checked(request.getURI());
    HttpRequest.Builder sent =
        HttpRequest.newBuilder()
            .method(
                request.getMethod().name(),
                request.getBody() == null
                    ? BodyPublishers.noBody()
                    : BodyPublishers.ofString(request.getBody()));
    request.getHeaderMap().forEach((name, values) -> values.forEach(it -> sent.header(name, it)));
    try (HttpCaller caller = new HttpCaller(List.of(server), TIMEOUT)) {
      HttpResponse<String> received =
          caller.send(
              sent,
              server.query(),
              HttpResponse.BodyHandlers.limiting(
                  HttpResponse.BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
      HTTPResponse response = new HTTPResponse(received.statusCode());
      received
          .headers()
          .map()
          .forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
      response.setBody(received.body());
      return response;
    } catch (IOException e) {
      throw new IOException(server + " " + e.getMessage(), e);
    }
  }

  /**
   * Validates an endpoint from the provider's metadata. An endpoint on the issuer's host inherits
   * the issuer's pinned certificate.
   */
  Url checked(@Nullable URI endpoint) throws IOException {
    if (endpoint == null
        || !("https".equals(endpoint.getScheme())
            || issuer.scheme().equals(endpoint.getScheme()))) {
      throw new IOException(
          "its metadata has an endpoint that is missing or not HTTPS: " + endpoint);
    }
    Url it = Url.parse(endpoint.toString(), "http");
    return new Url(
        it.scheme(),
        "",
        "",
        it.host(),
        it.port(),
        it.path(),
        it.query(),
        it.host().equals(issuer.host()) ? issuer.options() : Map.of());
  }
}
