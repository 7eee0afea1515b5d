package io.barnabas.replication.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class VerdictTest {
  private static boolean covers(String cell, Object value) {
    return cell.isEmpty() || cell.contains(value.toString().toLowerCase(Locale.ROOT));
  }

  @Test
  void theManualsTableHasOneRightRowForAllEvidence() throws IOException {
    List<String[]> rows =
        Files.readAllLines(Path.of("../../docs/internals/replication.md")).stream()
            .dropWhile(line -> !line.startsWith("| finding | peers | log | verdict |"))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> line.split(" *\\| *"))
            .toList();
    for (Verdict.Finding finding : Verdict.Finding.values()) {
      for (Verdict.Peers peers : Verdict.Peers.values()) {
        for (String log : List.of("open", "closed")) {
          assertThat(rows)
              .as("%s, %s, %s", finding, peers, log)
              .filteredOn(
                  it -> covers(it[1], finding) && covers(it[2], peers) && covers(it[3], log))
              .extracting(it -> it[4].toUpperCase(Locale.ROOT).replace(' ', '_'))
              .containsExactly(Verdict.of(finding, peers, log.equals("open")).name());
        }
      }
    }
  }
}
