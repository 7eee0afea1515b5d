package io.barnabas.observability.web;

import com.sun.net.httpserver.Headers;
import io.barnabas.observability.guard.BrowserGuard;
import java.net.InetAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what other web sites make a visitor's browser ask for.
 *
 * @deprecated for servers of the JDK, which Barnabas no longer uses
 */
@Deprecated
public final class SiteGuard {
  private final BrowserGuard guard;

  /**
   * @param address that is listened on
   */
  public SiteGuard(InetAddress address) {
    guard = new BrowserGuard(address, "", "console");
  }

  /** Why a request is refused, null if it is not. */
  public @Nullable String refusal(String method, Headers headers) {
    return guard
        .refusal(
            method.equals("GET") || method.equals("HEAD"),
            name -> Objects.requireNonNullElse(headers.getFirst(name), ""))
        .orElse(null);
  }

  public static void protect(Headers headers) {
    BrowserGuard.protect(headers::set);
  }
}
