package io.barnabas.network;

import java.net.InetAddress;
import java.net.UnknownHostException;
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
 * Resolves host names, and remembers each host's last address for the times when DNS is slow or
 * down. Thread-safe.
 */
final class HostAddresses {
  /** Working DNS responds sooner, so a new address is used at once. */
  private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final int MAX_HOSTS = 10_000;

  /** A name that fails for so long is gone, and its address may belong to another host by now. */
  private static final long MAX_FAILING_NS = TimeUnit.HOURS.toNanos(1);

  private final Resolver resolver;
  private final LinkedHashMap<String, InetAddress> known = new LinkedHashMap<>();
  private final Map<String, LookUp> running = new HashMap<>();
  private final Map<String, Long> failingSinceNs = new HashMap<>();

  /** Blocks while it asks DNS. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  /**
   * @param isCurrent false for a remembered address, which the host may have left
   */
  record Address(InetAddress address, boolean isCurrent) {}

  private record LookUp(long startedNs, CompletableFuture<List<InetAddress>> result) {}

  HostAddresses(Resolver resolver) {
    this.resolver = resolver;
  }

  /** Waits for DNS without limit only if no address of the host is known. */
  Address resolve(String host) throws UnknownHostException, InterruptedException {
    InetAddress last = lastAddress(host);
    LookUp lookUp = lookUp(host);
    long waitNs = last == null ? Long.MAX_VALUE : lookUp.startedNs() + WAIT_NS - System.nanoTime();
    try {
      return new Address(lookUp.result().get(waitNs, TimeUnit.NANOSECONDS).getFirst(), true);
    } catch (ExecutionException | TimeoutException e) {
      if (last == null) {
        throw e.getCause() instanceof UnknownHostException it ? it : new UnknownHostException(host);
      }
      return new Address(last, false);
    }
  }

  /** Completes with the host's addresses according to DNS. */
  CompletableFuture<List<InetAddress>> current(String host) {
    return lookUp(host).result();
  }

  private synchronized @Nullable InetAddress lastAddress(String host) {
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
      List<InetAddress> found = List.of(resolver.resolve(host));
      finish(host, found.getFirst());
      result.complete(found);
    } catch (UnknownHostException | RuntimeException e) {
      finish(host, null);
      result.completeExceptionally(e);
    }
  }

  private synchronized void finish(String host, @Nullable InetAddress found) {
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
