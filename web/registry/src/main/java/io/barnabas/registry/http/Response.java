package io.barnabas.registry.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;

/** The result of a route. JSON is sent with the server's media type. */
public sealed interface Response {
  /** A body that is in memory. */
  record Whole(int status, ByteBuffer body) implements Response {}

  /**
   * A large body whose memory the route has reserved. The lease is closed after the body is sent.
   */
  record Leased(ByteBuffer body, MemoryPool.Lease lease) implements Response {}

  /** JSON that is too large to buffer. If writing fails, the connection is dropped. */
  record Chunked(int status, JsonWriting writing) implements Response {}

  /** Server-sent events. They count against the stream limit, but not against request memory. */
  record Events(Source source) implements Response {}

  /** Writes one JSON value. */
  interface JsonWriting {
    void writeTo(JsonGenerator json) throws IOException;
  }

  /** Writes events until the client disconnects or the thread is interrupted. */
  interface Source {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Status 200 with a tree, map, list, record or scalar. */
  static Response json(Object value) {
    return json(200, value);
  }

  static Response json(int status, Object value) {
    return new Whole(status, ByteBuffer.wrap(HttpJson.bytes(value)));
  }

  /** Status 200 with raw bytes, such as a schema's text. */
  static Response bytes(byte[] body) {
    return new Whole(200, ByteBuffer.wrap(body));
  }

  /** The body of an error. */
  static Map<String, Object> bodyOf(HttpError error) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("error_code", error.code());
    body.put("message", String.valueOf(error.getMessage()));
    return body;
  }
}
