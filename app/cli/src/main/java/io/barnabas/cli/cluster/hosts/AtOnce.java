package io.barnabas.cli.cluster.hosts;

import io.barnabas.client.ClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;

/** Holds what has come of work that was done for several hosts at the same time. */
record AtOnce<R>(List<R> results, List<String> failures) {
  /** Waits for all, so that one host's failure leaves no other half way. */
  static <T, R> AtOnce<R> ask(List<T> hosts, Function<T, R> work) {
    AtOnce<R> all = new AtOnce<>(new ArrayList<>(), new ArrayList<>());
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      List<CompletableFuture<R>> begun =
          hosts.stream()
              .map(host -> CompletableFuture.supplyAsync(() -> work.apply(host), threads))
              .toList();
      begun.forEach(all::await);
    }
    return all;
  }

  /**
   * @throws ClientException with a line for each host that has failed
   */
  static <T> void run(List<T> hosts, Consumer<T> work) {
    ask(
            hosts,
            host -> {
              work.accept(host);
              return host;
            })
        .requireAll();
  }

  private void await(CompletableFuture<R> work) {
    try {
      results.add(work.join());
    } catch (CompletionException e) {
      failures.add(String.valueOf(ClientException.of(e).getMessage()));
    }
  }

  /**
   * @throws ClientException with a line for each host that has failed
   */
  List<R> requireAll() {
    if (!failures.isEmpty()) {
      throw new ClientException(String.join(System.lineSeparator(), failures));
    }
    return results;
  }
}
