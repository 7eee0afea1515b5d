package io.barnabas.benchmarks.endurance;

import io.barnabas.benchmarks.scale.Node;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs kcat and kafka-python, whose diagnostics go to a file. */
record OutsideClients(Deployment cluster, Path script, Path errors) {
  private static final String PYTHON = "/usr/bin/python3";

  static void requireInstalled() throws IOException, InterruptedException {
    try {
      Node.run("kcat", "-V");
      Node.run(PYTHON, "-c", "import kafka");
    } catch (IOException e) {
      throw new IOException("A client is missing (Debian: apt install kcat python3-kafka)", e);
    }
  }

  private Process kcat(String... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "kcat",
                "-q",
                "-E",
                "-b",
                cluster.secureServers(),
                "-Xbroker.address.family=v4",
                "-Xsecurity.protocol=SASL_SSL",
                "-Xssl.ca.location=" + cluster.authority(),
                "-Xsasl.mechanism=PLAIN",
                "-Xsasl.username=" + Deployment.USER,
                "-Xsasl.password=" + cluster.password()));
    command.addAll(List.of(arguments));
    return start(command);
  }

  private Process python(String role, Ledger ledger) throws IOException {
    return start(
        List.of(
            PYTHON,
            "-u",
            script.toString(),
            role,
            ledger.topic(),
            cluster.secureServers(),
            cluster.authority().toString(),
            Deployment.USER,
            cluster.password()));
  }

  private Process start(List<String> command) throws IOException {
    return new ProcessBuilder(command)
        .redirectError(ProcessBuilder.Redirect.appendTo(errors.toFile()))
        .start();
  }

  /** Each batch has its own process, and so its own producer id. */
  void produceWithKcat(Ledger ledger) throws IOException, InterruptedException {
    Ledger.Batch batch = ledger.next();
    Process kcat =
        kcat("-P", "-Xenable.idempotence=true", "-t", ledger.topic(), "-p" + batch.partition());
    try (var input = kcat.outputWriter(StandardCharsets.UTF_8)) {
      input.write(String.join("\n", batch.values()) + "\n");
    }
    Ledger.require(kcat.waitFor() == 0, "kcat could not produce; see " + errors);
    ledger.acknowledge();
  }

  /** kafka-python has no idempotence, so only one record is in flight and retries are made here. */
  void produceWithPython(Workers workers, Ledger ledger) throws IOException {
    Process python = python("produce", ledger);
    try (var input = python.outputWriter(StandardCharsets.UTF_8);
        var output = python.inputReader(StandardCharsets.UTF_8)) {
      if (output.readLine() == null) {
        throw new IOException("kafka-python could not connect; see " + errors);
      }
      JavaProducers.mustSucceed(
          ledger.topic(),
          () ->
              workers.session(
                  () -> {
                    Ledger.Batch batch = ledger.next();
                    for (String value : batch.values()) {
                      while (true) {
                        input.append(batch.partition() + " " + value + "\n").flush();
                        if (Objects.equals(output.readLine(), "acknowledged")) {
                          break;
                        }
                        ledger.allowCopy(value);
                      }
                    }
                    ledger.acknowledge();
                  }));
    } finally {
      python.destroy();
    }
  }

  Workers.Round kcatConsumer(Ledger ledger) {
    return new Tail(
        ledger,
        () ->
            kcat(
                "-u",
                "-Xauto.offset.reset=earliest",
                "-f",
                "%p %o %s\\n",
                "-G",
                ledger.topic(),
                ledger.topic()));
  }

  Workers.Round pythonConsumer(Ledger ledger) {
    return new Tail(ledger, () -> python("consume", ledger));
  }

  /**
   * Checks what a consumer has printed. The process stays for the whole run, which exposes leaks
   * that closing a connection would release.
   */
  private static final class Tail implements Workers.Round {
    private final Ledger ledger;
    private final Callable<Process> start;
    private @Nullable Process process;

    Tail(Ledger ledger, Callable<Process> start) {
      this.ledger = ledger;
      this.start = start;
    }

    @Override
    public void run() throws Exception {
      if (process == null) {
        process = start.call();
      }
      BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
      while (output.ready()) {
        String[] fields = Objects.requireNonNull(output.readLine()).split(" ", 3);
        ledger.read(Integer.parseInt(fields[0]), Long.parseLong(fields[1]), fields[2]);
      }
      if (!process.isAlive()) {
        // kcat exits if its coordinator is unavailable for a while.
        process = null;
        throw new IOException("The consumer has exited; see clients.log");
      }
    }
  }
}
