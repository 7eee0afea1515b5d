package io.barnabas.broker.access;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Authorized changes, which reach the audit log when their outcome is known. */
public final class PendingChanges {
  static final PendingChanges NONE = new PendingChanges(List.of(), _ -> {});

  /** After one of these errors, the change may have been applied. */
  private static final Set<Short> INCONCLUSIVE =
      Set.of(
          ErrorCode.REQUEST_TIMED_OUT.code(),
          ErrorCode.UNKNOWN_SERVER_ERROR.code(),
          ErrorCode.NETWORK_EXCEPTION.code(),
          ErrorCode.NOT_CONTROLLER.code(),
          ErrorCode.COORDINATOR_NOT_AVAILABLE.code(),
          ErrorCode.KAFKA_STORAGE_ERROR.code());

  private static final String UNCONFIRMED = ", unconfirmed";

  /**
   * @param resource selects the change's error codes in {@link ChangeResults}
   */
  record Change(String resource, String text) {}

  private final List<Change> changes;
  private final Consumer<String> audit;

  PendingChanges(List<Change> changes, Consumer<String> audit) {
    this.changes = changes;
    this.audit = audit;
  }

  /** Audits the changes that did not fail, unless the request only validated them. */
  public void onResponse(Message request, Message response) {
    if (!changes.isEmpty() && !ChangeResults.isDryRun(request)) {
      settle(ChangeResults.of(response));
    }
  }

  /**
   * Audits topics that a request created as a side effect, which its response does not report.
   *
   * @param results null if the controller did not respond
   */
  public void onAutoCreation(@Nullable List<CreatableTopicResult> results) {
    if (results == null) {
      onNoResponse();
    } else {
      settle(ChangeResults.of(new CreateTopicsResponse().topics(results)));
    }
  }

  public void onNoResponse() {
    changes.forEach(it -> audit.accept(it.text() + UNCONFIRMED));
  }

  private void settle(ChangeResults results) {
    for (Change change : changes) {
      Set<Short> codes = results.codesOf(change.resource());
      if (codes.contains(ErrorCode.NONE.code())) {
        audit.accept(change.text() + (codes.size() == 1 ? "" : ", in part"));
      } else if (codes.stream().anyMatch(INCONCLUSIVE::contains)) {
        audit.accept(change.text() + UNCONFIRMED);
      }
    }
  }
}
