package io.barnabas.broker.access;

import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Authorized changes, which reach the audit log when their outcome is known. */
public final class PendingChanges {
  static final PendingChanges NONE = new PendingChanges(List.of(), (_, _) -> {});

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

  /** Takes a line of the audit log. */
  interface Audit {
    void add(String what, boolean isRoutine);
  }

  private final List<Change> changes;
  private final Audit audit;

  PendingChanges(List<Change> changes, Audit audit) {
    this.changes = changes;
    this.audit = audit;
  }

  /** Audits the changes that did not fail, unless the request only validated them. */
  public void onResponse(Message request, Message response) {
    if (!changes.isEmpty() && !ChangeResults.isDryRun(request)) {
      settle(request, response);
    }
  }

  /**
   * Audits topics that a request created as a side effect, which its response does not report.
   *
   * @param results null if the controller did not respond
   */
  public void onAutoCreation(@Nullable List<CreatableTopicResult> results) {
    settle(
        new CreateTopicsRequest(),
        results == null ? null : new CreateTopicsResponse().topics(results));
  }

  public void onNoResponse(Message request) {
    if (!changes.isEmpty() && !ChangeResults.isDryRun(request)) {
      settle(request, null);
    }
  }

  private void settle(Message request, @Nullable Message response) {
    ChangeResults results = response == null ? null : ChangeResults.of(response);
    for (Change change : changes) {
      Set<Short> ofAll = results == null ? INCONCLUSIVE : results.codesOf(change.resource());
      for (ChangeDetails.Detail detail : ChangeDetails.of(request, response, change.resource())) {
        String text =
            detail.text().isEmpty() ? change.text() : change.text() + ": " + detail.text();
        Set<Short> codes = detail.code().map(Set::of).orElse(ofAll);
        if (codes.contains(ErrorCode.NONE.code())) {
          audit.add(text + (codes.size() == 1 ? "" : ", in part"), detail.isRoutine());
        } else if (codes.stream().anyMatch(INCONCLUSIVE::contains)) {
          audit.add(text + UNCONFIRMED, detail.isRoutine());
        }
      }
    }
  }
}
