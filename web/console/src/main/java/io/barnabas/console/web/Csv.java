package io.barnabas.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes RFC 4180 CSV for spreadsheets. Text that a spreadsheet would run as a formula, or alter by
 * reading it as a number, is prefixed with an apostrophe.
 */
public final class Csv {
  /** Without it Excel reads the file in the machine's legacy encoding. */
  private static final String BYTE_ORDER_MARK = "\ufeff";

  private static final Pattern FORMULA =
      Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{Cc}\\p{Cf}]*+[-=+@－＝＋＠]");

  /**
   * Digit strings that a spreadsheet would alter: with leading zeros, too many digits, or an
   * apparent exponent.
   */
  private static final Pattern ALTERED_DIGITS = Pattern.compile("0\\d+|\\d{16,}|\\d+[eE]\\d+");

  private final OutputStream out;

  /** Starts a file by writing its header row. */
  public Csv(OutputStream out, List<String> columns) throws IOException {
    this.out = out;
    out.write(BYTE_ORDER_MARK.getBytes(UTF_8));
    row(columns);
  }

  /** Whether the request asks for CSV instead of JSON. */
  public static boolean isWanted(Request request) {
    return switch (request.text("format")) {
      case "", "json" -> false;
      case "csv" -> true;
      default -> throw new BadRequestException("the parameter format must be json or csv");
    };
  }

  /** Responds with the rows as a CSV download. */
  public static Answer of(String name, List<String> columns, Stream<List<?>> rows) {
    return Answer.export(
        name + ".csv",
        out -> {
          Csv csv = new Csv(out, columns);
          for (Iterator<List<?>> each = rows.iterator(); each.hasNext(); ) {
            csv.row(each.next());
          }
        });
  }

  /** Writes null as an empty cell, and quotes everything except numbers and booleans. */
  public void row(List<?> cells) throws IOException {
    out.write(
        cells.stream().map(Csv::cell).collect(Collectors.joining(",", "", "\r\n")).getBytes(UTF_8));
  }

  private static String cell(@Nullable Object value) {
    if (value == null || value instanceof Number || value instanceof Boolean) {
      return Objects.toString(value, "");
    }
    String text = value.toString();
    boolean isMisread = FORMULA.matcher(text).lookingAt() || ALTERED_DIGITS.matcher(text).matches();
    return (isMisread ? "\"'" : "\"") + text.replace("\"", "\"\"") + '"';
  }
}
