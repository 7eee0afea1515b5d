package io.barnabas.cli.ship;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FollowedLogTest {
  @TempDir Path folder;
  private final List<String> written = new ArrayList<>();
  private final List<String> shipped = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Path file;
  private FollowedLog log;
  private Optional<Positions> saved = Optional.empty();
  private long nowMs = 1_000;

  @BeforeEach
  void start() throws IOException {
    file = folder.resolve("app.log");
    append(folder.resolve("app.log.0"), "from before the first start\n");
    append(file, "");
    restart();
    ship();
  }

  @AfterEach
  void stop() throws IOException {
    log.close();
  }

  private void restart() throws IOException {
    if (log != null) {
      log.close();
    }
    FollowedLog.Options options = new FollowedLog.Options(1, false, false, List.of());
    log =
        new FollowedLog(
            file, Set.of(file, folder.resolve("app-2.log")), saved, options, warnings::add);
  }

  private boolean step() throws IOException {
    FollowedLog.Batch lines = log.next(LineFile.READ_BYTES);
    lines.lines().forEach(line -> shipped.add(UTF_8.decode(line).toString()));
    saved = Optional.of(lines.next());
    return !lines.lines().isEmpty();
  }

  private List<String> ship() throws IOException {
    for (int idle = 0; idle < 3; ) {
      idle = step() ? 0 : idle + 1;
    }
    return shipped;
  }

  private void append(Path to, String text) throws IOException {
    Files.writeString(to, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    Files.setLastModifiedTime(to, FileTime.fromMillis(++nowMs));
  }

  private void overwrite(String text) throws IOException {
    Files.writeString(file, "");
    append(file, text);
  }

  private void write(int count) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      written.add("this is the line with the number " + written.size());
      text.append(written.getLast()).append('\n');
    }
    append(file, text.toString());
  }

  @Test
  void aLargeBatchIsReadAtOnce() throws IOException {
    append(file, ("x".repeat(999) + "\n").repeat(5_000));
    assertThat(log.next(4_000_000).lines()).hasSize(4_000);
    assertThat(log.next(4_000_000).lines()).hasSize(1_000);
  }

  private Path rename() throws IOException {
    Path rotated = Files.move(file, folder.resolve("app.log." + nowMs));
    append(file, "");
    return rotated;
  }

  private void copy() throws IOException {
    append(folder.resolve("app-2026122" + nowMs + ".log"), Files.readString(file));
  }

  private static void pack(Path plain) throws IOException {
    Path packed = Path.of(plain + ".gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
      Files.copy(plain, out);
    }
    Files.setLastModifiedTime(packed, Files.getLastModifiedTime(plain));
    Files.delete(plain);
  }

  /** Changes or removes a line that was shipped, in the same inode or in a new one. */
  private void edit(Random random) throws IOException {
    write(4);
    ship();
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    int index = random.nextInt(lines.size() - 1);
    lines.remove(index);
    if (random.nextBoolean()) {
      lines.add(index, "edited at " + nowMs);
      if (index == 0) {
        written.add(lines.getFirst());
      }
    }
    if (random.nextBoolean()) {
      Files.move(file, folder.resolve("app.log~"), StandardCopyOption.REPLACE_EXISTING);
    }
    overwrite(String.join("\n", lines) + "\n");
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("seeds", 40));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void each_line_comes_once_and_in_order_whatever_is_done_to_the_file(int seed) throws IOException {
    Random random = new Random(seed);
    for (int i = 0; i < 40; i++) {
      switch (random.nextInt(12)) {
        case 0 -> rename();
        case 1 -> pack(rename());
        case 2 -> {
          copy();
          overwrite("");
        }
        case 3 -> {
          ship();
          overwrite("");
        }
        case 4 -> edit(random);
        case 5 -> restart();
        case 6, 7, 8 -> step();
        default -> write(1 + random.nextInt(50));
      }
    }
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void a_line_waits_for_its_ending_until_a_later_file_is_written() throws IOException {
    append(file, "one\r\n\ntw");
    assertThat(ship()).containsExactly("one", "");
    Path rotated = rename();
    ship();
    append(rotated, "o");
    append(file, "three\n");
    assertThat(ship()).containsExactly("one", "", "two", "three");
  }

  @Test
  void equal_lines_in_the_next_file_are_new_lines() throws IOException {
    append(file, "ok\nok\n");
    ship();
    rename();
    append(file, "ok\nok\nok\n");
    restart();
    assertThat(ship()).hasSize(5);
    overwrite("ok\nok\n");
    assertThat(ship()).hasSize(7);
  }

  @Test
  void a_truncation_is_reported_once_unless_there_is_a_copy() throws IOException {
    write(3);
    ship();
    copy();
    overwrite("");
    write(3);
    ship();
    Files.delete(file);
    write(3);
    ship();
    assertThat(warnings).isEmpty();

    write(1);
    overwrite("");
    ship();
    write(1);
    ship();
    assertThat(warnings).singleElement().asString().contains("app.log was truncated");
  }

  @Test
  void a_copy_that_lacks_the_last_lines_is_not_shipped_again() throws IOException {
    write(100);
    String copied = Files.readString(file);
    write(50);
    ship();
    append(folder.resolve("app.log.1"), copied);
    overwrite("");
    write(1);
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void an_editor_that_is_seen_writing_causes_no_line_twice() throws IOException {
    write(5);
    ship();
    String text = Files.readString(file);
    overwrite("");
    step();
    overwrite(text);
    write(1);
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void a_deleted_file_is_read_to_its_end_and_another_log_is_left_alone() throws IOException {
    write(1);
    ship();
    write(1);
    Files.delete(file);
    append(folder.resolve("app-2.log"), "of another log\n");
    write(1);
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void a_worker_that_writes_on_in_the_renamed_file_is_followed() throws IOException {
    write(10);
    ship();
    Path rotated = rename();
    for (int round = 0; round < 10; round++) {
      write(1);
      ship();
      if (round % 3 == 0) {
        restart();
      }
      written.add("from the old worker " + round);
      append(rotated, written.getLast() + "\n");
      if (round == 9) {
        pack(rotated);
      }
      ship();
    }
    assertThat(shipped).isEqualTo(written);
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 300})
  void a_new_first_line_is_shipped_and_no_other_again(int count) throws IOException {
    write(count);
    ship();
    overwrite("a header\n" + Files.readString(file));
    ship();
    overwrite(Files.readString(file).replace("a header", "A HEADER"));
    written.addAll(List.of("a header", "A HEADER"));
    write(1);
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void identical_lines_after_a_truncation_are_new_lines() throws IOException {
    append(file, "beat\n".repeat(100));
    ship();
    overwrite("");
    step();
    append(file, "beat\n".repeat(150));
    assertThat(ship()).hasSize(250);
    copy();
    overwrite("beat\n".repeat(200));
    restart();
    assertThat(ship()).hasSize(450);
  }

  @Test
  void a_file_that_gets_any_other_name_is_read_to_its_end() throws IOException {
    write(3);
    ship();
    write(3);
    Files.move(file, folder.resolve("kept for the audit"));
    write(3);
    restart();
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void the_positions_stay_few() throws IOException {
    for (int i = 0; i < 40; i++) {
      write(2);
      rename();
      ship();
    }
    restart();
    assertThat(ship()).isEqualTo(written);
    assertThat(saved.orElseThrow().files()).hasSizeLessThan(20);
  }

  @Test
  void the_single_position_of_an_earlier_release_is_continued() throws IOException {
    write(3);
    ship();
    Positions.Position last = saved.orElseThrow().files().getLast();
    String stored =
        "{'offset':%d,'head':%d,'tail':%d,'lastLines':%s,'inode':'%s','modifiedMs':%d}"
            .formatted(
                last.place().offset(),
                last.place().head(),
                last.place().tail(),
                last.place().lastLines(),
                last.inode(),
                nowMs);
    saved = Optional.of(Positions.parse(UTF_8.encode(stored.replace('\'', '"'))));
    write(1);
    pack(rename());
    write(1);
    restart();
    assertThat(ship()).isEqualTo(written);
  }

  @Test
  void a_huge_line_goes_in_pieces() throws IOException {
    append(file, "x".repeat(2 * LineFile.MAX_LINE_BYTES + 7) + "\n");
    assertThat(ship())
        .extracting(String::length)
        .containsExactly(LineFile.MAX_LINE_BYTES, LineFile.MAX_LINE_BYTES, 7);
  }
}
