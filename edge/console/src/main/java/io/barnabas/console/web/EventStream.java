package io.barnabas.console.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Server-sent events on their way to one visitor. */
public final class EventStream {
  private static final byte[] END = "\n\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] SIGN_OF_LIFE = ":\n\n".getBytes(StandardCharsets.US_ASCII);

  private final OutputStream out;

  /** The same stream, ended by what the check throws before any later event. */
  EventStream checkedBy(Runnable check) {
    return new EventStream(new CheckedOutput(out, check));
  }

  EventStream(OutputStream out) {
    this.out = out;
  }

  /**
   * Tells one event.
   *
   * @throws IOException if the visitor is gone
   */
  public void tell(String name, Object data) throws IOException {
    // In one piece, so that a stream never ends inside an event.
    ByteArrayOutputStream event = new ByteArrayOutputStream();
    event.writeBytes(("event: " + name + "\ndata: ").getBytes(StandardCharsets.UTF_8));
    event.writeBytes(Json.bytes(data));
    event.writeBytes(END);
    event.writeTo(out);
    out.flush();
  }

  /**
   * Tells nothing, which is how it is found out that nobody listens any more.
   *
   * @throws IOException if the visitor is gone
   */
  public void signOfLife() throws IOException {
    out.write(SIGN_OF_LIFE);
    out.flush();
  }
}
