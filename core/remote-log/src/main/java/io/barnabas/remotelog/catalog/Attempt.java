package io.barnabas.remotelog.catalog;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Locale;

/**
 * One attempt to write a catalog or a restore point. Object keys include the attempt, so no key is
 * written twice. An object is garbage unless the catalog with its number refers to it.
 *
 * @param number the catalog's number; 0 before the first catalog
 * @param id a random value
 */
public record Attempt(long number, long id) {
  /** The name prefix of this attempt's objects, which makes them sort by number. */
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
