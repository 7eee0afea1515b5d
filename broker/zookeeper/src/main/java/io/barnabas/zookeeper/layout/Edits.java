package io.barnabas.zookeeper.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.metadata.MetadataStoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects what is to be written, in order. It refuses what ZooKeeper can't hold before anything is
 * sent.
 */
public final class Edits {
  /** A server hangs up on a request of 1 MiB ({@code jute.maxbuffer}). */
  private static final int MAX_ZNODE_BYTES = 1_000_000;

  private static final Pattern BAD_PATH =
      Pattern.compile("/\\.{0,2}(/|$)|[^\\x20-\\x7e\\xa0-\\x{d7ff}\\x{f900}-\\x{ffef}]");

  private final List<Edit> all = new ArrayList<>();

  /** Without a text it deletes. */
  record Edit(String path, @Nullable String text) {}

  /**
   * Sets a znode, or makes it with its parents.
   *
   * @throws MetadataStoreException if there can't be such a znode
   */
  public Edits put(String path, String text) {
    if (BAD_PATH.matcher(path).find()) {
      throw new MetadataStoreException("ZooKeeper allows no znode with the name " + path);
    }
    if (text.getBytes(UTF_8).length > MAX_ZNODE_BYTES) {
      throw new MetadataStoreException(
          "The znode " + path + " would be larger than ZooKeeper allows");
    }
    all.add(new Edit(path, text));
    return this;
  }

  /** Deletes a znode and all below it, if it is there. */
  public Edits delete(String path) {
    all.add(new Edit(path, null));
    return this;
  }

  List<Edit> all() {
    return all;
  }
}
