package io.barnabas.console.web;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds what answers a path. A part of a pattern in braces stands for anything, and names it. */
public final class Routes {
  private final List<Route> routes = new ArrayList<>();
  private final Map<String, Function<String, Optional<Routes>>> mounts = new HashMap<>();

  /** Answers one kind of request; what it throws is told to the visitor. */
  @FunctionalInterface
  public interface Handler {
    Answer answer(Request request) throws IOException;
  }

  private record Route(String method, List<String> pattern, Handler handler) {}

  /** Where a request leads. */
  record Match(Handler handler, Map<String, String> names) {}

  /** From now on answers such requests. */
  public Routes add(String method, String pattern, Handler handler) {
    routes.add(new Route(method, List.of(pattern.split("/", -1)), handler));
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
    for (Route route : routes) {
      String pattern = String.join("/", route.pattern());
      guarded.add(
          route.method(), pattern, guard.apply(route.method() + " " + pattern, route.handler()));
    }
    return guarded;
  }

  /**
   * What answers a request, null if nothing does.
   *
   * @param path as it was sent, so that a name may have a slash in it
   */
  @Nullable Match find(String method, String path) {
    List<String> parts = List.of(path.split("/", -1));
    for (Route route : routes) {
      Map<String, String> names =
          route.method().equals(method) ? match(route.pattern(), parts) : null;
      if (names != null) {
        return new Match(route.handler(), names);
      }
    }
    return findMounted(method, path);
  }

  private @Nullable Match findMounted(String method, String path) {
    for (var mount : mounts.entrySet()) {
      int end = path.indexOf('/', mount.getKey().length());
      if (path.startsWith(mount.getKey()) && end > 0) {
        return mount
            .getValue()
            .apply(path.substring(mount.getKey().length(), end))
            .map(inner -> inner.find(method, path.substring(end)))
            .orElse(null);
      }
    }
    return null;
  }

  private static @Nullable Map<String, String> match(List<String> pattern, List<String> parts) {
    if (pattern.size() != parts.size()) {
      return null;
    }
    Map<String, String> names = new HashMap<>();
    for (int i = 0; i < pattern.size(); i++) {
      String wanted = pattern.get(i);
      if (wanted.startsWith("{")) {
        String value = parts.get(i).replace("+", "%2B");
        names.put(
            wanted.substring(1, wanted.length() - 1),
            URLDecoder.decode(value, StandardCharsets.UTF_8));
      } else if (!wanted.equals(parts.get(i))) {
        return null;
      }
    }
    return names;
  }
}
