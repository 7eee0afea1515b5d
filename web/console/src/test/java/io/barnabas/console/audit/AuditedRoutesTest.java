package io.barnabas.console.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.ClientException;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.console.web.Visitor;
import io.barnabas.observability.status.Permit;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AuditedRoutesTest {
  private static final Request REQUEST =
      new Request(
          new Visitor("127.0.0.1", true, "", "", false),
          "ann",
          Permit.EVERYTHING,
          Map.of("topic", "orders"),
          Map.of(),
          ByteBuffer.allocate(0));

  private static List<String> auditOf(ClientException failure) {
    List<String> lines = new ArrayList<>();
    Routes routes = new Routes();
    new AuditedRoutes(routes, (kind, _, _, what) -> lines.add(kind + " " + what))
        .change(
            "DELETE",
            "/api/topics/{topic}",
            "delete topic {topic}",
            _ -> {
              throw failure;
            });
    routes.guarded(
        (_, handler) -> {
          assertThatThrownBy(() -> handler.answer(REQUEST)).isSameAs(failure);
          return handler;
        });
    return lines;
  }

  @Test
  void aChangeWithAnUnknownOutcomeIsAuditedAsUnconfirmed() {
    assertThat(auditOf(new ClientException(ClientException.Kind.TIMEOUT, "no response in 10 s")))
        .containsExactly("CHANGED delete topic orders, unconfirmed");
    assertThat(auditOf(new UnconfirmedChangeException("the connection was closed")))
        .containsExactly("CHANGED delete topic orders, unconfirmed");
  }

  @Test
  void aChangeThatFailedIsNotAudited() {
    assertThat(auditOf(new ClientException("the topic does not exist"))).isEmpty();
  }
}
