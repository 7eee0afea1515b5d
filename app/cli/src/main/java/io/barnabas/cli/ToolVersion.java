package io.barnabas.cli;

import io.barnabas.observability.BuildInfo;
import java.io.IOException;
import picocli.CommandLine.IVersionProvider;

/**
 * Prints the answer to {@code --version}: our release, and the release of Kafka whose protocol it
 * speaks.
 */
public final class ToolVersion implements IVersionProvider {
  @Override
  public String[] getVersion() throws IOException {
    BuildInfo build = BuildInfo.CURRENT;
    return new String[] {
      "Barnabas %s (commit %s, protocol of Apache Kafka %s)"
          .formatted(build.version(), build.commit(), build.kafkaVersion())
    };
  }
}
