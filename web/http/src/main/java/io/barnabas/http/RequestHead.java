package io.barnabas.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.observability.guard.BrowserGuard;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A request without its body.
 *
 * @param path the raw path, whose percent escapes are known to be well-formed
 * @param query the decoded query parameters
 * @param bodyLength -1 for a chunked body
 */
public record RequestHead(
    String method,
    String path,
    Map<String, List<String>> query,
    boolean isHttp10,
    HttpHeaders headers,
    long bodyLength) {
  private static final Pattern AUTHORITY = Pattern.compile("^(?i)https?://[^/?]*/?");

  /**
   * @throws IllegalArgumentException if the request is malformed
   */
  static RequestHead of(HttpRequest request) {
    HttpHeaders headers = request.headers();
    boolean isHttp10 = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
    if (!isHttp10 && !request.protocolVersion().equals(HttpVersion.HTTP_1_1)) {
      throw new IllegalArgumentException("only HTTP/1.0 and HTTP/1.1 are served");
    }
    List<String> codings = headers.getAll(HttpHeaderNames.TRANSFER_ENCODING);
    if (!codings.isEmpty()
        && (isHttp10 || codings.size() > 1 || !codings.getFirst().equalsIgnoreCase("chunked"))) {
      throw new IllegalArgumentException("the only Transfer-Encoding is chunked, in HTTP/1.1");
    }
    if (headers.getAll(HttpHeaderNames.HOST).size() > 1) {
      throw new IllegalArgumentException("more than one Host");
    }
    // curl leaves UTF-8 unescaped.
    String target = new String(request.uri().getBytes(ISO_8859_1), UTF_8);
    if (!target.startsWith("/")) {
      target = AUTHORITY.matcher(target).replaceFirst("/");
    }
    var parsed = new QueryStringDecoder(target, UTF_8, true, Integer.MAX_VALUE, true);
    String path = parsed.rawPath();
    var _ = decode(path);
    return new RequestHead(
        request.method().name(),
        path,
        parsed.parameters(),
        isHttp10,
        headers,
        codings.isEmpty() ? HttpUtil.getContentLength(request, 0L) : -1);
  }

  static String decode(String text) {
    return URLDecoder.decode(text, UTF_8);
  }

  /** The header's first value, or an empty string. */
  public String header(String name) {
    return headers.get(name, "");
  }

  public boolean isHead() {
    return method.equals("HEAD");
  }

  /** Whether the method is GET or HEAD. */
  public boolean isRead() {
    return method.equals("GET") || isHead();
  }

  /** Why the guard rejects this request; empty if it is allowed. */
  public Optional<String> refusalBy(BrowserGuard guard) {
    // Allow HTTP/1.0 without Host: load balancers send such health checks, and browsers never do.
    return isHttp10() && header("Host").isEmpty()
        ? Optional.empty()
        : guard.refusal(isRead(), this::header);
  }
}
