package io.barnabas.conformance.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** The accidents of {@link AccidentTest} that happen to one directory of one node. */
final class DiskAccidents {
  private static final String ORDERS = "orders";
  private static final String OTHER = "other";
  private static final int SMALL_BATCH_BYTES = 16_384;
  private static final int LARGE_BATCH_BYTES = 500_000;

  private DiskAccidents() {}

  /** The topics in each of a broker's two directories. */
  private record Placement(List<String> spared, List<String> hit) {}

  private static Placement beginWithSecondDirectory(AccidentRun run, Path second, int topicCount)
      throws Exception {
    run.cluster.set("log.dirs", run.data(1) + "," + second);
    run.begin(1);
    List<String> topics = IntStream.range(0, topicCount).mapToObj(it -> "topic" + it).toList();
    for (String topic : topics) {
      run.create(topic, 1);
      run.write(topic, 100);
    }
    List<String> hit =
        topics.stream().filter(it -> Files.exists(second.resolve(it + "-0"))).toList();
    assertThat(hit).isNotEmpty().hasSizeLessThan(topicCount);
    return new Placement(topics.stream().filter(it -> !hit.contains(it)).toList(), hit);
  }

  /**
   * Starts a broker while one disk is unmounted. Anything written to the empty mount point is
   * hidden once the disk is mounted again.
   */
  static void bootUnmounted(AccidentRun run) throws Exception {
    Placement topics = beginWithSecondDirectory(run, run.cluster.folder(1).resolve("second"), 2);
    String hit = topics.hit().getFirst();
    String spared = topics.spared().getFirst();
    run.stop(1);
    run.shell(1, "mv second unmounted; mkdir second");
    run.start(1);
    run.expect("writes to the other directory", () -> run.write(spared, 1));
    if (run.cluster.hasLiveNode()) {
      int before = run.acknowledged(hit);
      try (var producer = run.producer(9_000, SMALL_BATCH_BYTES)) {
        var _ = run.send(producer, hit, 50);
      }
      run.report.add(
          "acknowledged without the disk: %d of 50".formatted(run.acknowledged(hit) - before));
    }
    run.cluster.kill(1);
    run.shell(1, "mv second hidden; mv unmounted second");
    run.start(1);
    run.cluster.awaitWhole();
    run.expectFullService(hit);
    run.expectRecords(spared);
  }

  /**
   * Freezes one log directory and writes to the other. Mixes small and large writes, because they
   * take different write paths and large writes roll segments.
   */
  static void freezeDirectory(AccidentRun run) throws Exception {
    Placement topics = beginWithSecondDirectory(run, run.mountThinVolume(1).resolve("data"), 8);
    try (var stuck = run.producer(180_000, LARGE_BATCH_BYTES);
        Closeable _ = freeze(run)) {
      // Fetch metadata first, because a Metadata request would queue behind the first blocked
      // write.
      topics.hit().forEach(stuck::partitionsFor);
      for (String topic : topics.hit()) {
        var _ = run.send(stuck, topic, 2_000);
      }
      run.expectAtOnce(
          "28 of 28 writes to the other directory",
          () -> {
            for (int i = 0; i < 28; i++) {
              Thread.sleep(600);
              run.write(topics.spared().get(i % topics.spared().size()), i % 3 == 0 ? 1 : 1_100);
            }
          });
      topics.spared().forEach(run::expectRecords);
    }
    for (String topic : topics.hit()) {
      run.expect("writes to " + topic, () -> run.write(topic, 1));
      run.expectRecords(topic);
    }
  }

  /**
   * Freezes the disk from a shell that thaws it when stdin closes, which also happens if this JVM
   * is killed.
   */
  private static Closeable freeze(AccidentRun run) throws IOException {
    Process shell =
        new ProcessBuilder(
                "sh",
                "-ec",
                "trap '' INT TERM HUP; mountpoint -q disk; fsfreeze -f disk; echo; cat; fsfreeze -u disk")
            .directory(run.cluster.folder(1).toFile())
            .start();
    assertThat(shell.getInputStream().read()).as("the disk is frozen").isNotNegative();
    return () -> {
      shell.getOutputStream().close();
      assertThat(shell.onExit().join().exitValue()).as("the disk is thawed").isZero();
    };
  }

  static void loseMetadataDirectory(AccidentRun run) throws Exception {
    separateMetadata(run, 3);
    run.begin(1, 2, 3);
    run.create(ORDERS, 3, 1, 2);
    run.create(OTHER, 3);
    run.write(ORDERS, 600);
    run.write(OTHER, 600);
    run.stop(3);
    run.shell(3, "rm -r metadata; mkdir metadata");
    run.write(ORDERS, 600);
    run.cluster.begin(3, run.make, "--ignore-formatted");
    run.expectAtOnce("the node leads again", run.cluster::awaitWhole);
    run.expectFullService(ORDERS);
    run.expectRecords(OTHER);
  }

  private static void separateMetadata(AccidentRun run, int id) {
    run.cluster.set(id, "metadata.log.dir", run.cluster.folder(id).resolve("metadata").toString());
  }

  /**
   * Runs rsync twice, with compaction merging segments in between. The copy ends up with half of an
   * old segment next to the merged segment.
   */
  static void copyTwice(AccidentRun run) throws Exception {
    int versions = 15;
    run.cluster.set("log.cleaner.backoff.ms", "500");
    run.begin(1);
    run.create(ORDERS, 1);
    run.write(ORDERS, 400 * versions, number -> "key" + number / versions);
    // Exit code 24 means that a file vanished during the copy.
    run.shell(1, "rsync -aS data/ copy || test $? = 24");
    run.write(ORDERS, 590 * versions, number -> "key" + number / versions);
    run.giveUp(ORDERS, number -> number % versions < versions - 1);
    run.configure(ORDERS, "segment.bytes", "67108864");
    run.configure(ORDERS, "cleanup.policy", "compact");
    run.cluster.await(() -> run.shell(1, "test $(ls data/orders-0/*.log | wc -l) -le 2"));
    run.stop(1);
    run.shell(1, "rsync -aS data/ copy; mv data original; mv copy data");
    run.shell(1, "test $(ls data/orders-0/*.log | wc -l) -gt 2");
    run.start(1);
    run.expectFullService(ORDERS);
  }

  /**
   * The file system has free space, but its device cannot allocate blocks. The journal keeps
   * working in its allocated blocks, while segment writeback fails.
   */
  static void exhaustThinVolume(AccidentRun run) throws Exception {
    separateMetadata(run, 1);
    run.cluster.set("log.dirs", run.mountThinVolume(1).resolve("data").toString());
    run.cluster.set("log.journal.files", "2").set("log.journal.file.bytes", "4194304");
    run.begin(1);
    run.create(ORDERS, 1);
    try (var producer = run.producer(30_000, SMALL_BATCH_BYTES)) {
      run.send(producer, ORDERS, 12_600).get();
      // Unmap only free blocks. Otherwise the file system's own metadata writes would fail.
      run.shell(1, "sync -f disk; fallocate -l 512m pool/image; fstrim disk");
      run.shell(1, "! cat /dev/zero > pool/filler");
      int before = run.acknowledged(ORDERS);
      var _ = run.send(producer, ORDERS, 3_000);
      Thread.sleep(3_000);
      run.cluster.await(() -> run.shell(1, "! sync -f disk"));
      run.shell(1, "for it in disk/data/orders-0/*.log; do dd if=$it iflag=nocache count=0; done");
      run.report.add("acknowledged while full: %d".formatted(run.acknowledged(ORDERS) - before));
      run.shell(1, "rm pool/filler");
    }
    run.expect("writes", () -> run.write(ORDERS, 5_000));
    run.expectRecords(ORDERS);
    // Restart the broker, since data in its memory could hide a hole in the segment.
    run.cluster.kill(1);
    run.start(1);
    run.expectFullService(ORDERS);
  }
}
