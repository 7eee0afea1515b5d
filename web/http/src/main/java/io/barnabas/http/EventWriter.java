package io.barnabas.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;

/** Writes server-sent events. Their data is JSON on one line. */
public final class EventWriter {
  public static final String MEDIA_TYPE = "text/event-stream";

  private static final Duration HEARTBEAT = Duration.ofSeconds(5);

  private final OutputStream out;
  private long flushedNs = System.nanoTime();

  public EventWriter(OutputStream out) {
    this.out = out;
  }

  /**
   * Writes an event, which is sent with the next flush.
   *
   * @param name empty for the default event type, {@code message}
   * @param id empty for none
   */
  public void add(String name, String id, byte[] json) throws IOException {
    // Use a single write, so that the stream never ends in the middle of an event.
    ByteArrayOutputStream event = new ByteArrayOutputStream(json.length + id.length() + 64);
    event.writeBytes((field("event", name) + field("id", id) + "data: ").getBytes(UTF_8));
    event.writeBytes(json);
    event.writeBytes("\n\n".getBytes(UTF_8));
    event.writeTo(out);
  }

  private static String field(String name, String value) {
    return value.isEmpty() ? "" : name + ": " + value + "\n";
  }

  /** Sends an event now. */
  public void send(String name, String id, Object data) throws IOException {
    add(name, id, JsonCodec.bytes(data));
    flush();
  }

  /** Keeps proxies from closing an idle stream, and detects a disconnected client. */
  public void heartbeat() throws IOException {
    out.write(": heartbeat\n\n".getBytes(UTF_8));
    flush();
  }

  public void heartbeatIfDue() throws IOException {
    if (System.nanoTime() - flushedNs >= HEARTBEAT.toNanos()) {
      heartbeat();
    }
  }

  public void flush() throws IOException {
    out.flush();
    flushedNs = System.nanoTime();
  }
}
