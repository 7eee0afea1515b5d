package io.barnabas.console.message;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;

/** Which records are read, as a consumer's {@code isolation.level}. */
enum Isolation {
  READ_COMMITTED,
  READ_UNCOMMITTED;

  static Isolation of(Request request) {
    return switch (request.text("isolation")) {
      case "", "read_committed" -> READ_COMMITTED;
      case "read_uncommitted" -> READ_UNCOMMITTED;
      default ->
          throw new BadRequestException(
              "the parameter isolation must be read_committed or read_uncommitted");
    };
  }
}
