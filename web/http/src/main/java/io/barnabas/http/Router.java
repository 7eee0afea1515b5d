package io.barnabas.http;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Finds the handler for a method and a path such as {@code /subjects/{subject}}; the first match
 * wins. HEAD is routed as GET. Fixed segments are compared without decoding, so percent escapes
 * can't bypass a check of the path.
 */
public final class Router<H> {
  private final List<Route<H>> routes = new ArrayList<>();

  public record Route<H>(String method, String pattern, List<String> segments, H handler) {
    private boolean matches(List<String> path) {
      if (path.size() != segments.size()) {
        return false;
      }
      for (int i = 0; i < path.size(); i++) {
        if (!segments.get(i).startsWith("{") && !segments.get(i).equals(path.get(i))) {
          return false;
        }
      }
      return true;
    }

    private Match<H> match(List<String> path) {
      Map<String, String> names = new HashMap<>();
      for (int i = 0; i < path.size(); i++) {
        String segment = segments.get(i);
        if (segment.startsWith("{")) {
          // In a path, a plus sign does not stand for a space.
          names.put(
              segment.substring(1, segment.length() - 1),
              RequestHead.decode(path.get(i).replace("+", "%2B")));
        }
      }
      return new Match<>(handler, names);
    }
  }

  /**
   * A matched route.
   *
   * @param names the decoded values of the pattern's placeholders
   */
  public record Match<H>(H handler, Map<String, String> names) {}

  public void add(String method, String pattern, H handler) {
    routes.add(new Route<>(method, pattern, segments(pattern), handler));
  }

  public List<Route<H>> routes() {
    return List.copyOf(routes);
  }

  /**
   * Finds the route for a request.
   *
   * @param rawPath the undecoded path, so that a name may contain an escaped slash
   */
  public Optional<Match<H>> find(String method, String rawPath) {
    String wanted = method.equals("HEAD") ? "GET" : method;
    List<String> path = segments(rawPath);
    for (Route<H> route : routes) {
      if (route.method().equals(wanted) && route.matches(path)) {
        return Optional.of(route.match(path));
      }
    }
    return Optional.empty();
  }

  /** The HTTP methods that have a route for the path. */
  public SortedSet<String> methodsOf(String rawPath) {
    List<String> path = segments(rawPath);
    SortedSet<String> methods = new TreeSet<>();
    routes.stream().filter(it -> it.matches(path)).forEach(it -> methods.add(it.method()));
    if (methods.contains("GET")) {
      methods.add("HEAD");
    }
    return methods;
  }

  private static List<String> segments(String path) {
    return List.of(path.split("/", -1));
  }
}
