package io.barnabas.console.post;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the latest notices and each channel's delivery position. Like a log offset, a position
 * counts all notices ever added. Thread-safe.
 */
public final class Outbox {
  static final int MAX_NOTICES = 1_000;

  private final List<Notice> notices = new ArrayList<>();
  private final Map<Channel, Long> positions = new LinkedHashMap<>();
  private long start;
  private long endAtLastChannels;

  /**
   * The state that is saved across restarts.
   *
   * @param start the position of the first notice
   * @param endAtLastChannels the position at which a new channel starts
   */
  public record Saved(
      long start, List<Notice> notices, List<Position> positions, long endAtLastChannels) {
    public static final Saved EMPTY = new Saved(0, List.of(), List.of(), 0);
  }

  /** The position of the next notice to deliver to a channel. */
  public record Position(Channel channel, long next) {}

  public Outbox(Saved saved) {
    start = saved.start();
    endAtLastChannels = saved.endAtLastChannels();
    notices.addAll(saved.notices());
    saved.positions().forEach(it -> positions.put(it.channel(), it.next()));
  }

  public synchronized Saved saved() {
    return new Saved(
        start,
        List.copyOf(notices),
        positions.entrySet().stream().map(it -> new Position(it.getKey(), it.getValue())).toList(),
        endAtLastChannels);
  }

  private long end() {
    return start + notices.size();
  }

  public synchronized void add(List<Notice> news) {
    for (Notice notice : news) {
      long position = end();
      notices.add(notice);
      if (notice.isSilent()) {
        positions.replaceAll((_, next) -> next == position ? next + 1 : next);
      }
    }
    int excess = Math.max(0, notices.size() - MAX_NOTICES);
    notices.subList(0, excess).clear();
    start += excess;
  }

  /**
   * Sets the current channels. A new channel receives the notices added since the previous call.
   */
  public synchronized void setChannels(List<Channel> channels) {
    positions.keySet().retainAll(channels);
    channels.forEach(channel -> positions.putIfAbsent(channel, endAtLastChannels));
    endAtLastChannels = end();
  }

  public synchronized List<Channel> channels() {
    return List.copyOf(positions.keySet());
  }

  /** The retained notices, newest first. */
  public synchronized List<Notice> notices() {
    return List.copyOf(notices.reversed());
  }

  /** How many notices are still to be delivered to a channel. */
  public synchronized int waiting(Channel channel) {
    return (int)
        from(positions.getOrDefault(channel, end())).stream().filter(it -> !it.isSilent()).count();
  }

  private List<Notice> from(long position) {
    return notices.subList(Math.clamp(position - start, 0, notices.size()), notices.size());
  }

  /**
   * The next message for a channel. Its notices are returned again until {@link #delivered} is
   * called.
   */
  synchronized Optional<NoticeBatch> next(
      Channel channel, String label, long nowMs, int maxNotices) {
    if (waiting(channel) == 0) {
      return Optional.empty();
    }
    long next = positions.getOrDefault(channel, end());
    long first = Math.max(next, start);
    return Optional.of(
        NoticeBatch.of(channel, label, from(next), first, first - next, nowMs, maxNotices));
  }

  synchronized void delivered(NoticeBatch bundle) {
    positions.replace(bundle.channel(), bundle.end());
  }
}
