package io.barnabas.console.web;

import io.barnabas.http.Exchange;
import io.barnabas.http.RequestHead;
import io.barnabas.observability.status.ConsoleMemory;
import java.io.DataInputStream;
import java.io.IOException;

/** Admits HTTP requests within the {@link ConsoleBudget}. */
final class RequestLimits {
  /**
   * The largest body accepted before login. It is small because only the connection limit bounds
   * the number of such requests.
   */
  private static final int LOGIN_BYTES = 16 << 10;

  private static final int SMALL_BODY_BYTES = 64 << 10;

  private RequestLimits() {}

  /** Waits until the request may run. Requests for static files and logins never wait. */
  static WorkLimit.Lease admit(RequestHead head, String user) {
    if (user.isEmpty()) {
      return () -> {};
    }
    if (mayWaitForConnect(head)) {
      return ConsoleBudget.CONNECT_CALLS.acquire();
    }
    if (isImport(head)) {
      return ConsoleBudget.IMPORTS.acquire();
    }
    long length = head.bodyLength();
    return (length < 0 || length > SMALL_BODY_BYTES ? ConsoleBudget.UPLOADS : ConsoleBudget.PAGES)
        .acquire();
  }

  static boolean isImport(RequestHead head) {
    return head.method().equals("POST") && head.path().matches(".*/api/topics/[^/]+/import");
  }

  /** Connect may take 90 s for anything but its lists. Pages must not queue behind such calls. */
  private static boolean mayWaitForConnect(RequestHead head) {
    return head.path().matches(".*/api/connector(s|-plugins)" + (head.isRead() ? "/.+" : ".*"));
  }

  /** Reads the whole body into an array of exactly its size. */
  static byte[] bodyOf(Exchange exchange, String user) throws IOException {
    if (exchange.head().isRead()) {
      return new byte[0];
    }
    int maxBytes = user.isEmpty() ? LOGIN_BYTES : ConsoleMemory.MESSAGE_BYTES;
    long length = exchange.head().bodyLength();
    byte[] body =
        length < 0
            ? exchange.body().readNBytes(maxBytes + 1)
            : new byte[length > maxBytes ? 0 : (int) length];
    if (Math.max(length, body.length) > maxBytes) {
      throw new BadRequestException("more than " + maxBytes + " bytes can't be sent at once");
    }
    if (length > 0) {
      new DataInputStream(exchange.body()).readFully(body);
    }
    return body;
  }
}
