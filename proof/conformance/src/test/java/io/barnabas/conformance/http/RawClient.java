package io.barnabas.conformance.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One connection to an HTTP server. Unlike a library it never reconnects, and hides no failure. */
public final class RawClient implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("(?i)content-length: (\\d+)");

  private final Socket socket;

  public RawClient(int port) {
    try {
      socket = new Socket(InetAddress.getLoopbackAddress(), port);
      socket.setSoTimeout(60_000);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends one request and returns the whole response.
   *
   * @param start the method and the path
   */
  public static String ask(int port, String start, String body, String... headers) {
    try (RawClient client = new RawClient(port)) {
      client.send(request(start, body, headers).replaceFirst("\r\n", "\r\nConnection: close\r\n"));
      return new String(client.socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static String request(String start, String body, String... headers) {
    return "%s HTTP/1.1\r\nHost: localhost\r\n%sContent-Length: %d\r\n\r\n%s"
        .formatted(
            start,
            List.of(headers).stream().map(it -> it + "\r\n").collect(Collectors.joining()),
            body.length(),
            body);
  }

  public RawClient send(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
    return this;
  }

  /** Reads up to and including {@code end}. */
  public String readTo(String end) throws IOException {
    StringBuilder text = new StringBuilder();
    while (text.indexOf(end, Math.max(0, text.length() - end.length())) < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new IOException("The server closed the connection after '" + text + "'");
      }
      text.append((char) next);
    }
    return text.toString();
  }

  /** Reads the next response, which must have a Content-Length. */
  String response() throws IOException {
    String headers = readTo("\r\n\r\n");
    int length =
        LENGTH.matcher(headers).results().mapToInt(it -> Integer.parseInt(it.group(1))).sum();
    return headers + new String(socket.getInputStream().readNBytes(length), UTF_8);
  }

  /** Makes {@link #close} reset the connection. */
  void resetOnClose() throws IOException {
    socket.setSoLinger(true, 0);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
