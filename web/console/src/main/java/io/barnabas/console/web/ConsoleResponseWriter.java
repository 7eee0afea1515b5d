package io.barnabas.console.web;

import io.barnabas.client.ClientException;
import io.barnabas.environment.Defects;
import io.barnabas.http.EventWriter;
import io.barnabas.http.Exchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Sends each kind of {@link Answer}. */
final class ConsoleResponseWriter {

  /** A smaller body fits into one packet anyway. */
  private static final int MIN_COMPRESSED_BYTES = 1_024;

  private static final Pattern ACCEPTS_GZIP =
      Pattern.compile("(?i)\\bgzip\\b(?!\\s*;\\s*q=0(\\.0*)?\\s*(,|$))");

  private ConsoleResponseWriter() {}

  static void send(Exchange exchange, Answer answer) throws IOException {
    switch (answer) {
      case Answer.Content(int status, String type, ByteBuffer body) ->
          exchange.send(status, type, compressed(exchange, type, body));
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

  private static ByteBuffer compressed(Exchange exchange, String type, ByteBuffer body)
      throws IOException {
    if (body.remaining() < MIN_COMPRESSED_BYTES || type.startsWith("font/")) {
      return body;
    }
    exchange.setHeader("Vary", "Accept-Encoding");
    if (!ACCEPTS_GZIP.matcher(exchange.head().header("Accept-Encoding")).find()) {
      return body;
    }
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (WritableByteChannel gzip = Channels.newChannel(new GZIPOutputStream(bytes))) {
      gzip.write(body.duplicate());
    }
    exchange.setHeader("Content-Encoding", "gzip");
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  /**
   * Sanitizes the file name, which comes from the user and must not break out of the quotes or the
   * header.
   */
  private static void attach(Exchange exchange, String name) {
    exchange.setHeader(
        "Content-Disposition", "attachment; filename=\"" + name.replaceAll("[^\\w.-]", "_") + "\"");
  }

  /** Reports a failure as the last event, because the HTTP status has already been sent. */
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
