package io.barnabas.console.web;

import io.barnabas.http.Router;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Finds what answers a path. A part of a pattern in braces stands for anything, and names it. */
public final class Routes {
  private final Router<Handler> router = new Router<>();
  private final Map<String, Function<String, Optional<Routes>>> mounts = new HashMap<>();

  /** Answers one kind of request; what it throws is told to the visitor. */
  @FunctionalInterface
  public interface Handler {
    Answer answer(Request request) throws IOException;
  }

  /** From now on answers such requests. */
  public Routes add(String method, String pattern, Handler handler) {
    router.add(method, pattern, handler);
    return this;
  }

  public Routes get(String pattern, Handler handler) {
    return add("GET", pattern, handler);
  }

  /**
   * Has {@code prefix + name + rest} answered by the routes of that name, as they answer the rest.
   */
  public Routes mount(String prefix, Function<String, Optional<Routes>> byName) {
    mounts.put(prefix, byName);
    return this;
  }

  /**
   * The same routes, each with something in front of its handler.
   *
   * @param guard gets method and pattern, as in {@code GET /api/topics/{topic}}, and the handler
   */
  public Routes guarded(BiFunction<String, Handler, Handler> guard) {
    Routes guarded = new Routes();
    for (Router.Route<Handler> route : router.routes()) {
      guarded.add(
          route.method(),
          route.pattern(),
          guard.apply(route.method() + " " + route.pattern(), route.handler()));
    }
    return guarded;
  }

  /**
   * What answers a request.
   *
   * @param path as it was sent, so that a name may have a slash in it
   */
  Optional<Router.Match<Handler>> find(String method, String path) {
    return router.find(method, path).or(() -> findMounted(method, path));
  }

  private Optional<Router.Match<Handler>> findMounted(String method, String path) {
    for (var mount : mounts.entrySet()) {
      int end = path.indexOf('/', mount.getKey().length());
      if (path.startsWith(mount.getKey()) && end > 0) {
        return mount
            .getValue()
            .apply(path.substring(mount.getKey().length(), end))
            .flatMap(inner -> inner.find(method, path.substring(end)));
      }
    }
    return Optional.empty();
  }
}
