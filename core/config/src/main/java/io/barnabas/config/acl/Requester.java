package io.barnabas.config.acl;

import io.barnabas.protocol.Principal;
import java.net.InetAddress;

/**
 * Whose permission is asked for.
 *
 * @param host the address as text, as ACLs name it
 */
public record Requester(Principal principal, InetAddress address, String host) {
  /** The one who sends requests from an address. */
  public static Requester of(Principal principal, InetAddress address) {
    return new Requester(principal, address, address.getHostAddress());
  }
}
