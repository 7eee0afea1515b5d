package io.barnabas.client.consume;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;

/**
 * The result of a poll, which knows where a loop over it stopped early. A consumer that is closed
 * by an exception must not auto-commit the records that the loop never finished.
 */
@SuppressWarnings("serial") // records are not serializable
final class PolledRecords<K, V> extends ArrayList<ConsumerRecord<K, V>> {
  private final List<Loop> unfinishedLoops = new ArrayList<>();

  PolledRecords(List<ConsumerRecord<K, V>> records) {
    super(records);
  }

  /** Returns the record at which a loop stopped, and all later ones. */
  synchronized List<ConsumerRecord<K, V>> unfinished() {
    int first = unfinishedLoops.stream().mapToInt(it -> it.index).reduce(size(), Math::min);
    return subList(Math.max(0, first), size());
  }

  @Override
  public synchronized Iterator<ConsumerRecord<K, V>> iterator() {
    unfinishedLoops.add(new Loop(super.iterator()));
    return unfinishedLoops.getLast();
  }

  @Override
  public void forEach(Consumer<? super ConsumerRecord<K, V>> action) {
    iterator().forEachRemaining(action);
  }

  @Override
  public Spliterator<ConsumerRecord<K, V>> spliterator() {
    return Spliterators.spliterator(this, Spliterator.ORDERED);
  }

  private synchronized void finish(Loop loop) {
    unfinishedLoops.remove(loop);
  }

  private final class Loop implements Iterator<ConsumerRecord<K, V>> {
    private final Iterator<ConsumerRecord<K, V>> records;
    private int index = -1;

    Loop(Iterator<ConsumerRecord<K, V>> records) {
      this.records = records;
    }

    @Override
    public boolean hasNext() {
      boolean hasNext = records.hasNext();
      if (!hasNext) {
        finish(this);
      }
      return hasNext;
    }

    @Override
    public ConsumerRecord<K, V> next() {
      index++;
      return records.next();
    }

    @Override
    public void remove() {
      records.remove();
      index--;
    }
  }
}
