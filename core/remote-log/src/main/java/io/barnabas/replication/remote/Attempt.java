package io.barnabas.replication.remote;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Locale;

/**
 * One try at writing a catalog or a restore point. Objects are named by it, so no key is written
 * twice, and an object that the catalog of its number does not name is never needed.
 *
 * @param number of the catalog; 0 before the first
 * @param id random
 */
public record Attempt(long number, long id) {
  /** Begins the names of its objects, which so sort by number. */
  public String prefix() {
    return digits(number) + "-" + HexFormat.of().toHexDigits(id) + "-";
  }

  public void write(DataOutput out) throws IOException {
    out.writeLong(number);
    out.writeLong(id);
  }

  public static Attempt read(DataInput in) throws IOException {
    return new Attempt(in.readLong(), in.readLong());
  }

  public static String digits(long value) {
    return String.format(Locale.ROOT, "%020d", value);
  }
}
