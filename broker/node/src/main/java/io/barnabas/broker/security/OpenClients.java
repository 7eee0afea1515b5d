package io.barnabas.broker.security;

import io.barnabas.environment.Connection;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Transport.FrameHandler;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.MalformedMessageException;
import io.barnabas.protocol.frame.RequestFrame;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Remembers who connects without a login while the listeners are kept open. Any thread. */
public final class OpenClients {
  private static final int MAX_CLIENTS = 1_000;
  private static final int MAX_NAMED = 100;

  /** HTTP clients and short-lived tools hold no connection. */
  private static final Duration STILL_THERE = Duration.ofSeconds(10);

  /** Nodes come without a login until their own restart, and need nothing after it. */
  private static final Pattern OF_NODE =
      Pattern.compile(
          "client id ((raft|broker)-\\d+|(to-)?controller|connection-probe|console|doctor|readiness|release-check|schema-registry)\\)$");

  private final LongSupplier monotonicNs;

  /** By address and client id, the least recently seen first. */
  private final LinkedHashMap<String, Use> uses = new LinkedHashMap<>();

  private record Use(int connections, long lastNs) {}

  OpenClients(LongSupplier monotonicNs) {
    this.monotonicNs = monotonicNs;
  }

  /** Counts a connection from its first request on, so that TCP health checks don't count. */
  FrameHandler watch(Connection connection, FrameHandler handler) {
    return new FrameHandler() {
      private @Nullable String client;

      @Override
      public void onFrame(Exchange exchange) {
        if (client == null) {
          client = nameOf(connection.remoteAddress().getAddress(), "client id " + idIn(exchange));
          note(client, 1);
        }
        handler.onFrame(exchange);
      }

      @Override
      public void onClosed() {
        if (client != null) {
          note(client, -1);
        }
        handler.onClosed();
      }
    };
  }

  private static String idIn(Exchange exchange) {
    try {
      return Objects.toString(RequestFrame.read(exchange.frame().duplicate()).clientId(), "");
    } catch (MalformedMessageException _) {
      return "";
    }
  }

  void noteRequest(InetAddress address, String server) {
    note(nameOf(address, server), 0);
  }

  private static String nameOf(InetAddress address, String detail) {
    return "%s (%.100s)".formatted(address.getHostAddress(), AuditLog.printable(detail));
  }

  private synchronized void note(String client, int opened) {
    Use before = uses.remove(client);
    int connections = Math.max(0, (before == null ? 0 : before.connections()) + opened);
    uses.put(client, new Use(connections, monotonicNs.getAsLong()));
    if (uses.size() > MAX_CLIENTS) {
      uses.remove(
          uses.entrySet().stream()
              .filter(it -> it.getValue().connections() == 0)
              .map(Map.Entry::getKey)
              .findFirst()
              .orElse(uses.firstEntry().getKey()));
    }
  }

  /** Sentences for {@link TaskStatus}: first the present clients, then the latest of the others. */
  synchronized List<String> findings() {
    List<String> present = new ArrayList<>();
    List<String> past = new ArrayList<>();
    uses.reversed()
        .forEach(
            (client, use) -> {
              Duration ago = Duration.ofNanos(monotonicNs.getAsLong() - use.lastNs());
              if (use.connections() == 0 && OF_NODE.matcher(client).find()) {
                return;
              }
              // The operator's own doctor and rolling restart must not hold up --finish.
              boolean isOwnTool = client.endsWith("client id barnabas-cli)");
              if (use.connections() > 0 || (!isOwnTool && ago.compareTo(STILL_THERE) < 0)) {
                present.add(TaskStatus.OPEN_CLIENT + client);
              } else {
                past.add(
                    "%s%s, %d min ago"
                        .formatted(TaskStatus.PAST_OPEN_CLIENT, client, ago.toMinutes()));
              }
            });
    present.addAll(past);
    List<String> lines = new ArrayList<>(present.subList(0, Math.min(MAX_NAMED, present.size())));
    if (present.size() > MAX_NAMED) {
      lines.add(
          TaskStatus.PAST_OPEN_CLIENT + (present.size() - MAX_NAMED) + " more, or still there");
    }
    return lines;
  }
}
