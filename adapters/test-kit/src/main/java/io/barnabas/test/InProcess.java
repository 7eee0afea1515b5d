package io.barnabas.test;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Runs nodes on threads of this JVM. */
final class InProcess implements Launcher {
  @Override
  public Launch launch(NodeSettings node) {
    CompletableFuture<Runnable> started =
        CompletableFuture.supplyAsync(() -> start(node), TestNode::inBackground);
    Runnable stop = () -> started.exceptionally(failure -> () -> {}).join().run();
    // A node that still waits for its quorum stops as soon as its start ends.
    return new Launch(
        started,
        () -> {
          if (started.isDone()) {
            stop.run();
          } else {
            TestNode.inBackground(stop);
          }
        });
  }

  private static Runnable start(NodeSettings node) {
    ClassLoader loader = ServerClasses.loader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      return (Runnable)
          loader
              .loadClass(ServerClasses.ENTRY)
              .getMethod("start", Map.class)
              .invoke(null, node.values());
    } catch (ReflectiveOperationException e) {
      throw new CompletionException(Objects.requireNonNullElse(e.getCause(), e));
    }
  }
}
