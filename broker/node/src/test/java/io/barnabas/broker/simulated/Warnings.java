package io.barnabas.broker.simulated;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Catches the warnings and errors that an operator would read, until it is closed. */
public final class Warnings implements AutoCloseable {
  private final PrintStream before = System.err;
  private final ByteArrayOutputStream caught = new ByteArrayOutputStream();

  public Warnings() {
    System.setErr(new PrintStream(caught, true, StandardCharsets.UTF_8));
  }

  /** The lines with some words in them. */
  public List<String> with(String words) {
    return caught
        .toString(StandardCharsets.UTF_8)
        .lines()
        .filter(line -> line.contains(words))
        .toList();
  }

  @Override
  public void close() {
    System.setErr(before);
    before.print(caught.toString(StandardCharsets.UTF_8));
  }
}
