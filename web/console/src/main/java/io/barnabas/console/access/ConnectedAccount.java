package io.barnabas.console.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps the console from locking itself out of another cluster.
 *
 * @param user as whom the console connects; empty for the broker's own cluster, or if unknown
 */
public record ConnectedAccount(Supplier<Optional<String>> user) {
  /** Puts the check in front of a route's handler. */
  public Routes.Handler guard(String route, Routes.Handler handler) {
    return request -> {
      switch (route) {
        case "POST /api/users/{user}", "DELETE /api/users/{user}" ->
            refuseIf(("User:" + request.name("user"))::equals);
        case "POST /api/acls" -> refuseIf(it -> isAcl(request, "DENY", it));
        case "POST /api/acls/delete" -> refuseIf(it -> isAcl(request, "ALLOW", it));
        default -> {}
      }
      return handler.answer(request);
    };
  }

  private static boolean isAcl(Request request, String permission, String principal) {
    JsonNode acl = request.body(JsonNode.class);
    String named = acl.path("principal").asText();
    boolean isOnCluster = acl.path("resourceType").asText().equals("CLUSTER");
    return acl.path("permission").asText().equals(permission)
        && (named.equals(principal) || (isOnCluster && named.equals("User:*")));
  }

  /** Refuses a change that takes access from the console's principal. */
  void refuseIf(Predicate<String> losesAccess) {
    Optional<String> affected = user.get().filter(it -> losesAccess.test("User:" + it));
    if (affected.isPresent()) {
      throw new BadRequestException(
          "the console connects to this cluster as %s, and could lock itself out. Connect as another user first, or use Kafka's tools"
              .formatted(affected.get()));
    }
  }
}
