package io.barnabas.replication.repair;

import io.barnabas.environment.Stages;
import io.barnabas.log.Corruption;
import io.barnabas.log.DataLoss;
import java.util.Objects;

/** The reason why a replica is unhealthy. Code branches on the type; the text is for operators. */
sealed interface Fault {
  String text();

  /** The log is intact, but a disk problem keeps it from serving. */
  enum OfDisk implements Fault {
    FAILED("its disk has failed"),
    NOT_OPENED("its log can't be opened"),
    HUNG("its disk has not responded within log.disk.timeout.ms"),
    FULL("its disk is full"),
    READ_FAILED("its disk failed a read");

    private final String text;

    OfDisk(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }
  }

  /** The end of the log may be missing. */
  record Incomplete(DataLoss loss) implements Fault {
    @Override
    public String text() {
      return loss.reason();
    }
  }

  /** The log's files differ from what was written. */
  record Corrupt(Corruption corruption) implements Fault {
    @Override
    public String text() {
      return corruption.text();
    }
  }

  /** The leader lacks this log's committed records from an offset on. */
  record Diverged(long offset, String text) implements Fault {}

  default ReplicaFault.Kind kind() {
    return switch (this) {
      case OfDisk _ -> ReplicaFault.Kind.DISK;
      case Incomplete(DataLoss loss) when !loss.isLikely() -> ReplicaFault.Kind.UNPROVEN_LOG;
      case Incomplete _, Corrupt _, Diverged _ -> ReplicaFault.Kind.CORRUPT_LOG;
    };
  }

  /** The message of a failure, without the wrappers that stages have put around it. */
  static String textOf(Throwable failure) {
    Throwable cause = Stages.causeOf(failure);
    return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
  }
}
