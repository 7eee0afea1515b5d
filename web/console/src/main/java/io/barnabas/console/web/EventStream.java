package io.barnabas.console.web;

import io.barnabas.http.EventWriter;
import java.io.IOException;
import java.io.OutputStream;

/** Server-sent events on their way to one visitor. */
public final class EventStream {
  private final OutputStream out;
  private final EventWriter events;

  /** The same stream, ended by what the check throws before any later event. */
  EventStream checkedBy(Runnable check) {
    return new EventStream(new CheckedOutput(out, check));
  }

  EventStream(OutputStream out) {
    this.out = out;
    events = new EventWriter(out);
  }

  /**
   * Tells one event.
   *
   * @throws IOException if the visitor is gone
   */
  public void tell(String name, Object data) throws IOException {
    events.send(name, "", data);
  }

  /**
   * Tells nothing, which is how it is found out that nobody listens any more.
   *
   * @throws IOException if the visitor is gone
   */
  public void signOfLife() throws IOException {
    events.heartbeat();
  }
}
