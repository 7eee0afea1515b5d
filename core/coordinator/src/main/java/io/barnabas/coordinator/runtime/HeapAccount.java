package io.barnabas.coordinator.runtime;

import io.barnabas.environment.StateMemory;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap used by part of a coordinator's state, including attached child accounts.
 * Confined to one shard.
 */
public final class HeapAccount implements LongConsumer {
  private static final int STRING_BYTES = 44;

  /**
   * The fixed overhead of a group or transaction already covers a response's copy of an id up to
   * this length.
   */
  private static final int SHORT_ID_BYTES = 32;

  private @Nullable LongConsumer parent;
  private long ownBytes;
  private long totalBytes;

  /** A string takes two bytes for each character unless all are Latin-1. */
  public static long bytesOf(@Nullable String text) {
    return text == null ? 0 : STRING_BYTES + StateMemory.bytesOf(text);
  }

  /**
   * Estimates a group id or transactional id. A long id is also charged for its copy in a list
   * response, which keeps that response below half the accounted size.
   */
  public static long bytesOfId(String id) {
    long utf8Bytes = 0;
    for (int i = 0; i < id.length(); i++) {
      utf8Bytes += id.charAt(i) < 0x80 ? 1 : 3;
    }
    return Math.max(bytesOf(id), 2 * (utf8Bytes - SHORT_ID_BYTES));
  }

  /** Estimates a collection of names, including a set entry and an index entry for each. */
  public static long bytesOfNames(Collection<String> names) {
    return names.stream().mapToLong(name -> 80 + bytesOf(name)).sum();
  }

  public long bytes() {
    return totalBytes;
  }

  /** Adds bytes, or with a negative number releases them. */
  @Override
  public void accept(long bytes) {
    totalBytes += bytes;
    if (parent != null && bytes != 0) {
      parent.accept(bytes);
    }
  }

  /** Sets this account's own size, replacing the value from the previous call. */
  public void setOwn(long bytes) {
    accept(bytes - ownBytes);
    ownBytes = bytes;
  }

  public void attachTo(LongConsumer newParent) {
    detach();
    parent = newParent;
    newParent.accept(totalBytes);
  }

  public void detach() {
    if (parent != null) {
      parent.accept(-totalBytes);
      parent = null;
    }
  }

  /** Counts the entries of a map whose values are immutable. */
  public <K, V> TrackedMap.Observer<K, V> weighing(ToLongBiFunction<K, V> bytes) {
    return (key, before, after) ->
        accept(
            (after == null ? 0 : bytes.applyAsLong(key, after))
                - (before == null ? 0 : bytes.applyAsLong(key, before)));
  }

  /** Counts the values of a map that keep accounts of their own. */
  public <K, V> TrackedMap.Observer<K, V> attaching(Function<V, HeapAccount> account) {
    return (_, before, after) -> {
      if (before != null) {
        account.apply(before).detach();
      }
      if (after != null) {
        account.apply(after).attachTo(this);
      }
    };
  }
}
