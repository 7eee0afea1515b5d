package io.barnabas.benchmarks.client;

import io.barnabas.benchmarks.server.ProcessFigures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * Does one kind of work with one library, and prints a figure. It is the main class of a process.
 */
public final class ClientWork {
  /** What a producer writes, and a consumer expects. */
  public static final int RECORDS = 20_000_000;

  public static final int PARTITIONS = 6;

  /** Work is measured in pieces. The first half warms up the JVM. */
  private static final int PIECES = 10;

  private static final int PIECE_MS = 600;
  private static final int READS = 2;
  private static final int THREADS = 1_000;

  private final Library library;
  private final byte[] value = new byte[100];

  private ClientWork(Library library) {
    this.library = library;
  }

  /** Takes the library, the work, the broker's address and the topic. */
  public static void main(String[] arguments) throws Exception {
    try (Library library = open(arguments[0], arguments[2], arguments[3])) {
      System.out.println(new ClientWork(library).measure(arguments[1]));
    }
  }

  private static Library open(String name, String server, String topic) {
    return switch (name) {
      case "ours" -> new OurLibrary(server, topic);
      case "kafka" -> new KafkaLibrary(Map.of("bootstrap.servers", server), topic);
      case "kafka-at-once" ->
          new KafkaLibrary(Map.of("bootstrap.servers", server, "linger.ms", 0), topic);
      default -> throw new IllegalArgumentException("no library " + name);
    };
  }

  private double measure(String work) throws Exception {
    return switch (work) {
      case "produce" ->
          median(
              PIECES,
              () -> perCpuSecond(RECORDS / PIECES, () -> library.produce(value, RECORDS / PIECES)));
      case "consume" -> median(READS, () -> perCpuSecond(RECORDS, this::consume));
      case "wait" -> sendAndWait();
      case "first" -> {
        library.sendAndWait(value);
        yield 1;
      }
      default -> throw new IllegalArgumentException("no work " + work);
    };
  }

  private void consume() {
    long bytes = library.consume(RECORDS);
    if (bytes != (long) RECORDS * value.length) {
      throw new IllegalStateException(bytes + " bytes were read");
    }
  }

  /** Of the later half of the pieces. */
  private static double median(int pieces, Callable<Double> piece) throws Exception {
    List<Double> figures = new ArrayList<>();
    for (int i = 0; i < pieces; i++) {
      figures.add(piece.call());
    }
    List<Double> warm = figures.stream().skip(pieces / 2).sorted().toList();
    return warm.get(warm.size() / 2);
  }

  /** All threads count, those of the collector and the compiler too. */
  private static double perCpuSecond(int records, Runnable work) throws IOException {
    ProcessFigures self = new ProcessFigures(ProcessHandle.current().pid());
    double before = self.cpuSeconds();
    work.run();
    return records / (self.cpuSeconds() - before);
  }

  private double sendAndWait() throws Exception {
    LongAdder sent = new LongAdder();
    AtomicBoolean isOver = new AtomicBoolean();
    Callable<Boolean> sender =
        () -> {
          while (!isOver.get()) {
            library.sendAndWait(value);
            sent.increment();
          }
          return true;
        };
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Boolean>> senders =
          IntStream.range(0, THREADS).mapToObj(_ -> threads.submit(sender)).toList();
      double perSecond = median(PIECES, () -> perSecond(sent));
      isOver.set(true);
      for (Future<Boolean> one : senders) {
        one.get();
      }
      return perSecond;
    }
  }

  private static double perSecond(LongAdder count) throws InterruptedException {
    long startNs = System.nanoTime();
    long before = count.sum();
    Thread.sleep(PIECE_MS);
    return (count.sum() - before) * 1e9 / (System.nanoTime() - startNs);
  }
}
