package io.barnabas.console.web;

import io.barnabas.client.ClientException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** What a request is answered with. */
public sealed interface Answer {
  int OK = 200;

  /**
   * A body that is known as a whole.
   *
   * @param type the content type
   */
  record Content(int status, String type, ByteBuffer body) implements Answer {}

  /** A file that the visitor's browser is to save. */
  record Download(String name, ByteBuffer body) implements Answer {}

  /** A file that is written while it is sent. */
  record Export(String name, Writing writing) implements Answer {}

  /** Writes a file. */
  @FunctionalInterface
  interface Writing {
    /**
     * Writes all of it.
     *
     * @throws IOException if the visitor is gone
     */
    void writeTo(OutputStream out) throws IOException;
  }

  /** Server-sent events, for as long as there are any and the visitor stays. */
  record Events(Source source) implements Answer {}

  /** Leads somewhere else. */
  record Redirect(String path) implements Answer {}

  /**
   * Gives the visitor's browser a session to show from now on.
   *
   * @param token empty to take it back
   */
  record Session(String token) implements Answer {}

  /** Tells events one after the other. */
  @FunctionalInterface
  interface Source {
    /**
     * Tells them; returns when there are no more.
     *
     * @throws IOException if the visitor is gone
     */
    void tell(EventStream events) throws IOException;
  }

  /** A response that is streamed ends, with this reason, when the visitor may no longer have it. */
  default Answer onlyWhile(BooleanSupplier isAllowed, String why) {
    Runnable check =
        () -> {
          if (!isAllowed.getAsBoolean()) {
            throw new BadRequestException(why);
          }
        };
    if (this instanceof Events(Source source)) {
      return new Events(events -> source.tell(events.checkedBy(check)));
    }
    if (this instanceof Export(String name, Writing writing)) {
      return new Export(
          name,
          out -> {
            OutputStream checked = new BufferedOutputStream(new CheckedOutput(out, check), 1 << 16);
            writing.writeTo(checked);
            checked.flush();
          });
    }
    return this;
  }

  static Answer text(String text) {
    return text(OK, "text/plain; version=0.0.4; charset=utf-8", text);
  }

  /** Any record, list or map, as JSON. */
  static Answer json(Object data) {
    return new Content(OK, "application/json", ByteBuffer.wrap(Json.bytes(data)));
  }

  /** A file that, if it breaks off, says why in its last line; its download then fails. */
  static Answer export(String name, Writing writing) {
    return new Export(
        name,
        out -> {
          try {
            writing.writeTo(out);
          } catch (ClientException | BadRequestException e) {
            String reason =
                String.valueOf(e.getMessage())
                    .replaceAll(name.endsWith(".csv") ? "[\\p{Cntrl},;\"]" : "\\p{Cntrl}", " ");
            out.write(("this file breaks off: " + reason).getBytes(StandardCharsets.UTF_8));
            out.flush();
            throw new IOException(name + " is incomplete", e);
          }
        });
  }

  /** Done, and there is nothing to tell. */
  static Answer done() {
    return json("done");
  }

  static Answer refusal(int status, String why) {
    return text(status, "text/plain; charset=utf-8", why + "\n");
  }

  private static Answer text(int status, String type, String text) {
    return new Content(status, type, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }
}
