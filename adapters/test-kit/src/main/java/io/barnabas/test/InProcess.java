package io.barnabas.test;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Runs nodes on threads of this JVM. */
final class InProcess implements Launcher {
  @Override
  public Launch launch(NodeSettings node) {
    ClassLoader loader = ServerClasses.loader();
    Launch launch = new Launch(null);
    TestNode.inBackground(() -> run(loader, node, launch));
    return launch;
  }

  private static void run(ClassLoader loader, NodeSettings node, Launch launch) {
    Thread.currentThread().setContextClassLoader(loader);
    Consumer<String> lines = launch::hear;
    try {
      loader
          .loadClass(ServerClasses.ENTRY)
          .getMethod("run", Map.class, Consumer.class, CompletableFuture.class)
          .invoke(null, node.values(), lines, launch.stop());
      launch.ended().complete(null);
    } catch (ReflectiveOperationException | LinkageError e) {
      Throwable failure = Objects.requireNonNullElse(e.getCause(), e);
      if (launch.ready().isDone()) {
        launch.ended().completeExceptionally(failure);
      } else {
        launch.end(failure);
      }
    }
  }
}
