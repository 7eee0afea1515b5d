package io.barnabas.replication.repair;

import static io.barnabas.replication.repair.Verdict.Peers.BEHIND;
import static io.barnabas.replication.repair.Verdict.Peers.LEADING;
import static io.barnabas.replication.repair.Verdict.Peers.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.replication.Assignment;
import io.barnabas.replication.Eligibility;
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

  /** Broker 1 has the replica; broker 2 is its peer. */
  private static Verdict.Peers peers(
      int leader, List<Integer> isr, Eligibility eligibility, boolean staysEligible) {
    return Verdict.Peers.of(
        new Assignment(leader, 0, 0, List.of(1, 2), isr, eligibility), 1, staysEligible);
  }

  @Test
  void aLeaderHasPeersBehindItUnlessOneIsKnownToBeComplete() {
    var eligible = new Eligibility(List.of(2), List.of(), List.of(), false, -1);
    var lost = new Eligibility(List.of(2), List.of(), List.of(2), false, -1);
    assertThat(Verdict.Peers.of(Assignment.alone(1, 0), 1)).isEqualTo(Verdict.Peers.NONE);
    assertThat(peers(1, List.of(1), Eligibility.IN_SYNC_ONLY, false)).isEqualTo(BEHIND);
    assertThat(peers(1, List.of(1), lost, false)).isEqualTo(BEHIND);
    assertThat(peers(1, List.of(1), eligible, false)).isEqualTo(UNDECIDED);
    assertThat(peers(1, List.of(1, 2), Eligibility.IN_SYNC_ONLY, false)).isEqualTo(UNDECIDED);
  }

  @Test
  void peersLeadOnlyOnceThisReplicaIsOfflineAndOutOfTheIsr() {
    var lost = new Eligibility(List.of(), List.of(), List.of(1), false, -1);
    var suspended = new Eligibility(List.of(), List.of(1), List.of(), false, -1);
    assertThat(peers(2, List.of(2), lost, false)).isEqualTo(LEADING);
    assertThat(peers(2, List.of(2), suspended, true)).isEqualTo(LEADING);
    assertThat(peers(2, List.of(2), suspended, false)).isEqualTo(UNDECIDED);
    assertThat(peers(2, List.of(1, 2), lost, false)).isEqualTo(UNDECIDED);
    assertThat(peers(Assignment.NO_LEADER, List.of(), lost, false)).isEqualTo(UNDECIDED);
  }

  @Test
  void onlyALogThatIsSoundKeptOrRepairedTakesARole() {
    assertThat(Verdict.values())
        .filteredOn(Verdict::allowsRole)
        .containsExactly(Verdict.SERVE, Verdict.CATCH_UP, Verdict.KEEP);
  }
}
