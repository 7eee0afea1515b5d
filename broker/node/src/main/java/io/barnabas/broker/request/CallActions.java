package io.barnabas.broker.request;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs what the calls in progress of one connection want done when it closes. To be used on its
 * shard.
 */
final class CallActions {
  private final Map<Object, Runnable> actions = new LinkedHashMap<>();
  private boolean closed;

  /** Keeps an action; a call's until the call ends. Runs it now if the connection is closed. */
  void add(Object owner, Runnable action) {
    if (closed) {
      action.run();
    } else {
      actions.put(owner, action);
    }
  }

  void ended(Call<?> call) {
    actions.remove(call);
  }

  boolean isClosed() {
    return closed;
  }

  void onClosed() {
    closed = true;
    run();
  }

  /** Runs all that there are now, each once. */
  void run() {
    if (actions.isEmpty()) {
      return;
    }
    List<Runnable> all = List.copyOf(actions.values());
    actions.clear();
    all.forEach(Runnable::run);
  }
}
