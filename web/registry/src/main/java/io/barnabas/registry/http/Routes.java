package io.barnabas.registry.http;

import io.barnabas.http.Router;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the handler for a method and a path such as {@code /subjects/{subject}}; the first match
 * wins.
 */
public final class Routes {
  private final Router<Target> router = new Router<>();

  /** Runs on a virtual thread, and may block. */
  public interface Handler {
    /**
     * Handles a request.
     *
     * @throws HttpError to send an error to the client; any other exception is logged and becomes a
     *     500
     */
    Response handle(Request request) throws IOException;
  }

  /** A handler that reads the body as a stream. The request's {@code json} is a missing node. */
  public interface Upload {
    /**
     * Handles a request.
     *
     * @throws HttpError to send an error to the client; any other exception is logged and becomes a
     *     500
     */
    Response handle(Request request, InputStream body) throws IOException;
  }

  sealed interface Target {}

  record Parsed(Handler handler) implements Target {}

  record Streamed(Upload upload, int maxBytes) implements Target {}

  public Routes get(String pattern, Handler handler) {
    return add("GET", pattern, handler);
  }

  public Routes post(String pattern, Handler handler) {
    return add("POST", pattern, handler);
  }

  public Routes put(String pattern, Handler handler) {
    return add("PUT", pattern, handler);
  }

  public Routes delete(String pattern, Handler handler) {
    return add("DELETE", pattern, handler);
  }

  /**
   * Adds a POST route that streams a body of up to {@code maxBytes}, without building a JSON tree.
   */
  public Routes upload(String pattern, int maxBytes, Upload upload) {
    router.add("POST", trimmed(pattern), new Streamed(upload, maxBytes));
    return this;
  }

  /** Adds the routes of another table, each under a prefix. */
  public Routes addAll(String prefix, Routes others) {
    others
        .router
        .routes()
        .forEach(it -> router.add(it.method(), prefix + it.pattern(), it.handler()));
    return this;
  }

  private Routes add(String method, String pattern, Handler handler) {
    router.add(method, trimmed(pattern), new Parsed(handler));
    return this;
  }

  /** A placeholder never matches an empty path segment. */
  Optional<Router.Match<Target>> find(String method, String rawPath) {
    return router.find(method, trimmed(rawPath)).filter(it -> !it.names().containsValue(""));
  }

  Set<String> methodsOf(String rawPath) {
    return rawPath.contains("//") ? Set.of() : router.methodsOf(trimmed(rawPath));
  }

  private static String trimmed(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }
}
