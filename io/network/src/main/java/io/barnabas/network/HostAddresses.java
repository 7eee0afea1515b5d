package io.barnabas.network;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names, and remembers each host's last addresses for the times when DNS is slow or
 * down. Thread-safe.
 */
final class HostAddresses {
  /** Working DNS responds sooner, so a new address is used at once. */
  private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int MAX_HOSTS = 10_000;

  /** A name that fails for so long is gone, and its address may belong to another host by now. */
  private static final long MAX_FAILING_NS = TimeUnit.HOURS.toNanos(1);

  private final Resolver resolver;
  private final LinkedHashMap<String, List<InetAddress>> known = new LinkedHashMap<>();
  private final Map<String, LookUp> running = new HashMap<>();
  private final Map<String, Long> failingSinceNs = new HashMap<>();

  /** Blocks while it asks DNS. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  /**
   * @param addresses the one that last accepted a connection comes first
   * @param isCurrent false for remembered addresses, which the host may have left
   */
  record Found(List<InetAddress> addresses, boolean isCurrent) {}

  private record LookUp(long startedNs, CompletableFuture<List<InetAddress>> result) {}

  HostAddresses(Resolver resolver) {
    this.resolver = resolver;
  }

  /** Waits for DNS without limit only if no address of the host is known. */
  Found resolve(String host) throws UnknownHostException, InterruptedException {
    List<InetAddress> last = lastAddresses(host);
    LookUp lookUp = lookUp(host);
    long waitNs = last == null ? Long.MAX_VALUE : lookUp.startedNs() + WAIT_NS - System.nanoTime();
    try {
      return new Found(lookUp.result().get(waitNs, TimeUnit.NANOSECONDS), true);
    } catch (ExecutionException | TimeoutException e) {
      if (last == null) {
        throw e.getCause() instanceof UnknownHostException it ? it : new UnknownHostException(host);
      }
      return new Found(last, false);
    }
  }

  /** Completes with the host's addresses according to DNS. */
  CompletableFuture<List<InetAddress>> current(String host) {
    return lookUp(host).result();
  }

  /** An address has accepted a connection. */
  synchronized void prefer(String host, InetAddress address) {
    known.computeIfPresent(host, (name, all) -> startingWith(address, all));
  }

  private static List<InetAddress> startingWith(
      @Nullable InetAddress first, List<InetAddress> all) {
    return all.stream().sorted(Comparator.comparing(it -> !it.equals(first))).toList();
  }

  private synchronized @Nullable List<InetAddress> lastAddresses(String host) {
    return known.get(host);
  }

  /** A look-up blocks in native code, where it would hold the carrier of a virtual thread. */
  private synchronized LookUp lookUp(String host) {
    return running.computeIfAbsent(
        host,
        name -> {
          LookUp started = new LookUp(System.nanoTime(), new CompletableFuture<>());
          Thread.ofPlatform()
              .name("look-up of " + host)
              .daemon()
              .start(() -> run(host, started.result()));
          return started;
        });
  }

  private void run(String host, CompletableFuture<List<InetAddress>> result) {
    try {
      List<InetAddress> last = lastAddresses(host);
      List<InetAddress> found =
          startingWith(last == null ? null : last.getFirst(), List.of(resolver.resolve(host)));
      finish(host, found);
      result.complete(found);
    } catch (UnknownHostException | RuntimeException e) {
      finish(host, null);
      result.completeExceptionally(e);
    }
  }

  private synchronized void finish(String host, @Nullable List<InetAddress> found) {
    running.remove(host);
    if (found != null) {
      failingSinceNs.remove(host);
      known.putLast(host, found);
      if (known.size() > MAX_HOSTS) {
        failingSinceNs.remove(known.pollFirstEntry().getKey());
      }
    } else if (known.containsKey(host)) {
      long nowNs = System.nanoTime();
      if (nowNs - failingSinceNs.computeIfAbsent(host, name -> nowNs) > MAX_FAILING_NS) {
        known.remove(host);
        failingSinceNs.remove(host);
      }
    }
  }
}
