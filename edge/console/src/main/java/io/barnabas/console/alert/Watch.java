package io.barnabas.console.alert;

import io.barnabas.client.ClientException;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.figures.ObservedCluster;
import io.barnabas.console.group.GroupLag;
import io.barnabas.console.group.GroupReading;
import io.barnabas.console.history.History;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.post.Channel;
import io.barnabas.console.post.Post;
import io.barnabas.console.web.BadRequestException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the cluster whether anybody visits the console or not: writes the lag of groups down,
 * and posts alerts. The database is opened when there is something to keep.
 */
public final class Watch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Watch.class);

  private final ObservedCluster cluster;
  private final Clients clients;
  private final String label;
  private final HistoryAddress address;
  private final BrokerCheck brokerCheck;
  private final GroupCheck groupCheck = new GroupCheck();
  private final Alerts alerts = new Alerts();
  private @Nullable History history;
  private volatile List<GroupLag> groups = List.of();
  private volatile List<Channel> knownChannels = List.of();

  /**
   * @param address of the database
   * @param logDirs of this broker
   * @param label goes before each alert that is posted
   */
  public Watch(
      ObservedCluster cluster,
      Clients clients,
      HistoryAddress address,
      List<Path> logDirs,
      String label) {
    this.label = label;
    this.cluster = cluster;
    this.clients = clients;
    this.address = address;
    this.brokerCheck = new BrokerCheck(logDirs);
  }

  /** What the page of alerts shows. */
  public record State(List<Alert> alerts, List<Channel> channels) {}

  /** A channel that is to be added. */
  public record NewChannel(Channel.Kind kind, String url) {}

  /** Takes a sample; to be called every ten seconds. */
  public void sample() {
    long nowMs = System.currentTimeMillis();
    List<Finding> findings = new ArrayList<>(brokerCheck.add(cluster.cluster()));
    try {
      // A broker without groups needs neither a client nor a database.
      groups =
          cluster.hasGroups() ? clients.ask(client -> new GroupReading(client).all()) : List.of();
      findings.addAll(groupCheck.add(groups));
    } catch (ClientException e) {
      log.warn("The groups could not be looked after: {}", e.getMessage());
      return;
    }
    for (String text : alerts.add(findings, nowMs)) {
      log.warn("{}{}", label, text);
      Thread.ofVirtual().name("alert").start(() -> Post.toAll(channels(), label + text));
    }
    remember(nowMs);
  }

  private void remember(long nowMs) {
    try {
      if (!groups.isEmpty()) {
        history().add(nowMs, groups);
      }
    } catch (SQLException e) {
      log.warn("The lag of the groups could not be written down: {}", e.getMessage());
    }
  }

  /** Those that were known last, while the database is away. */
  private List<Channel> channels() {
    try {
      knownChannels = history().channels();
    } catch (SQLException e) {
      log.warn("The places for alerts could not be read: {}", e.getMessage());
    }
    return knownChannels;
  }

  private synchronized History history() throws SQLException {
    History known = history;
    if (known != null && !known.isAlive()) {
      known.close();
      known = null;
    }
    if (known == null) {
      known = History.open(address);
      knownChannels = known.channels();
      history = known;
    }
    return known;
  }

  /** How far a group was behind since a time. */
  public History.Series historyOf(String group, long sinceMs) throws IOException {
    return historyOf(group, sinceMs, _ -> true);
  }

  /** The same in some topics only. */
  public History.Series historyOf(String group, long sinceMs, Predicate<String> topics)
      throws IOException {
    return withHistory(history -> history.of(group, sinceMs, topics));
  }

  /** How far groups were behind at the last sample. */
  public List<GroupLag> groups() {
    return groups;
  }

  /** What goes wrong now. */
  public List<Alert> alerts() {
    return alerts.current();
  }

  public State state() throws IOException {
    return new State(
        alerts.current(),
        withHistory(History::channels).stream().map(Channel::withoutPassword).toList());
  }

  /** Posts nothing about an alert until then. */
  public void silence(String name, long untilMs) {
    alerts.silence(name, untilMs);
  }

  /**
   * Adds a channel.
   *
   * @throws BadRequestException if the address is none
   */
  public void add(NewChannel channel) throws IOException {
    new Channel(0, channel.kind(), channel.url()).check();
    withHistory(
        history -> {
          history.add(channel.kind(), channel.url());
          return true;
        });
  }

  public void removeChannel(long id) throws IOException {
    withHistory(
        history -> {
          history.removeChannel(id);
          return true;
        });
  }

  /**
   * Posts a test.
   *
   * @throws BadRequestException with the reason if it does not arrive
   */
  public void test(long id) throws IOException {
    for (Channel channel : withHistory(History::channels)) {
      if (channel.id() == id) {
        try {
          Post.to(channel, "This is a test of Barnabas. Alerts will come here.");
        } catch (IOException e) {
          throw new BadRequestException("it did not arrive: " + e.getMessage());
        }
      }
    }
  }

  private interface Work<R> {
    R with(History history) throws SQLException;
  }

  private <R> R withHistory(Work<R> work) throws IOException {
    try {
      return work.with(history());
    } catch (SQLException e) {
      throw new IOException("the console's database " + address + " can't be used", e);
    }
  }

  @Override
  public synchronized void close() {
    History known = history;
    if (known != null) {
      try {
        known.close();
      } catch (SQLException e) {
        log.warn("The console's database did not close", e);
      }
    }
  }
}
