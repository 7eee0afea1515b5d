package io.barnabas.conformance.library;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** Records calls, each with its result or exception type. */
final class Transcript {
  final List<String> lines = new ArrayList<>();

  interface Action {
    void run() throws Exception;
  }

  /** Returns false if the call threw. */
  boolean ask(String name, Callable<?> call) {
    try {
      lines.add(name + " = " + text(call.call()));
      return true;
    } catch (ExecutionException e) {
      lines.add(name + " fails with " + e.getCause().getClass().getName());
    } catch (Exception e) {
      lines.add(name + " throws " + e.getClass().getName());
    }
    return false;
  }

  boolean run(String name, Action action) {
    return ask(
        name,
        () -> {
          action.run();
          return "ok";
        });
  }

  static String text(Object result) {
    return switch (result) {
      case Map<?, ?> map -> text(map.entrySet());
      case Set<?> set -> set.stream().map(String::valueOf).sorted().toList().toString();
      case null, default -> String.valueOf(result);
    };
  }
}
