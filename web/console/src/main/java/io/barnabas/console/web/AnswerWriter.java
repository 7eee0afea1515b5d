package io.barnabas.console.web;

import io.barnabas.client.ClientException;
import io.barnabas.environment.task.Defects;
import io.barnabas.http.EventWriter;
import io.barnabas.http.Exchange;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;

/** Sends each kind of {@link Answer}. */
final class AnswerWriter {

  private AnswerWriter() {}

  static void send(Exchange exchange, Answer answer) throws IOException {
    switch (answer) {
      case Answer.Content(int status, String type, ByteBuffer body) ->
          exchange.send(status, type, body);
      case Answer.Download(String name, ByteBuffer body) -> {
        attach(exchange, name);
        exchange.send(Answer.OK, "application/octet-stream", body);
      }
      case Answer.Export(String name, Answer.Writing writing) -> {
        attach(exchange, name);
        exchange.stream(
            name.endsWith(".csv") ? "text/csv; charset=utf-8" : "application/x-ndjson",
            writing::writeTo);
      }
      case Answer.Redirect(String path) -> {
        exchange.setHeader("Location", exchange.sender().site().prefix() + path);
        exchange.send(302);
      }
      case Answer.Session(String token) -> {
        SessionCookie.set(exchange, token);
        exchange.send(204);
      }
      case Answer.Events(Answer.Source source) ->
          exchange.stream(EventWriter.MEDIA_TYPE, out -> tell(source, out));
    }
  }

  /** The name comes from the visitor, and must not end the quotes or the header. */
  private static void attach(Exchange exchange, String name) {
    exchange.setHeader(
        "Content-Disposition", "attachment; filename=\"" + name.replaceAll("[^\\w.-]", "_") + "\"");
  }

  /** What goes wrong on the way is told as the last event: the status has been sent already. */
  private static void tell(Answer.Source source, OutputStream out) throws IOException {
    EventStream events = new EventStream(out);
    try {
      source.tell(events);
    } catch (ClientException | BadRequestException e) {
      events.tell("failed", String.valueOf(e.getMessage()));
    } catch (RuntimeException defect) {
      Defects.report(defect);
      events.tell("failed", defect.toString());
    }
  }
}
