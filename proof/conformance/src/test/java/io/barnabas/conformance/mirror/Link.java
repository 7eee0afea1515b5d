package io.barnabas.conformance.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.util.List;

/** Runs {@code bin/kafka-cluster-mirrors.sh} for the link of one cluster. */
record Link(Site target) {
  static Link create(Site source, Site target, String topics) throws IOException {
    return create(source, target, List.of("--topics", topics));
  }

  static Link create(Site source, Site target, List<String> options) throws IOException {
    source.awaitInSync();
    target.awaitInSync();
    Link link = new Link(target);
    link.run(
        "--create --config mirror.sync.interval.ms=1000 --config bootstrap.servers="
            + source.servers()
            + " "
            + String.join(" ", options));
    return link;
  }

  /** Runs the tool, asserts that it succeeds, and returns stdout and stderr. */
  String run(String options) throws IOException {
    Command command = attempt(options);
    assertThat(command.exitCode()).as("%s: %s", options, command).isZero();
    return command.output() + command.errors();
  }

  /** Runs the tool, asserts that it fails, and returns stdout and stderr. */
  String fail(String options) throws IOException {
    Command command = attempt(options);
    assertThat(command.exitCode()).as("%s: %s", options, command).isNotZero();
    return command.output() + command.errors();
  }

  private Command attempt(String options) throws IOException {
    String line =
        "../../bin/kafka-cluster-mirrors.sh --bootstrap-server %s --mirror other %s"
            .formatted(target.servers(), options);
    return Command.run("", List.of(line.split(" ")));
  }
}
