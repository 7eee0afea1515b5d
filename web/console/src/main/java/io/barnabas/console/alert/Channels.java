package io.barnabas.console.alert;

import io.barnabas.console.history.History;
import io.barnabas.console.history.HistoryConnection;
import io.barnabas.console.post.Channel;
import io.barnabas.console.post.Outbox;
import io.barnabas.console.web.BadRequestException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Supplies the outbox with the alert channels from the config and from the database. While the
 * database is unavailable, its last known channels stay in use. Thread-safe.
 */
final class Channels {
  private static final int MAX_CHANNELS = 20;

  private final List<Channel> configured;
  private final HistoryConnection history;
  private final Outbox outbox;

  Channels(List<Channel> configured, HistoryConnection history, Outbox outbox) {
    this.configured = configured;
    this.history = history;
    this.outbox = outbox;
    publish(outbox.channels().stream().filter(channel -> channel.id() >= 0).toList());
  }

  private void publish(List<Channel> stored) {
    outbox.setChannels(Stream.concat(configured.stream(), stored.stream()).toList());
  }

  /** Rereads the channels, which another node that shares the database may have changed. */
  synchronized void reload() throws IOException {
    publish(history.exists() ? history.ask(History::channels) : List.of());
  }

  synchronized void add(Channel channel) throws IOException {
    channel.check();
    reload();
    if (outbox.channels().stream()
        .anyMatch(it -> it.kind() == channel.kind() && it.url().equals(channel.url()))) {
      return;
    }
    if (outbox.channels().size() >= MAX_CHANNELS) {
      throw new BadRequestException(
          "there are " + MAX_CHANNELS + " channels already, which is the limit; remove one first");
    }
    history.ask(
        it -> {
          it.add(channel.kind(), channel.url());
          return true;
        });
    reload();
  }

  synchronized void remove(long id) throws IOException {
    if (id < 0) {
      throw new BadRequestException("this channel is set in console.alert.channels");
    }
    history.ask(
        it -> {
          it.removeChannel(id);
          return true;
        });
    reload();
  }
}
