package io.barnabas.config.acl;

import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The hosts that an ACL is about: every one, one address, or all of a network.
 *
 * @param text {@code *}, an address, or a network as {@code 10.0.0.0/8}
 */
public record HostPattern(String text, @Nullable Network network) {
  private static final String ANY = "*";

  /** Text that is no network matches whoever has it as the address, and so perhaps nobody. */
  public static HostPattern of(String text) {
    try {
      return new HostPattern(text, text.contains("/") ? Network.parse(text) : null);
    } catch (IllegalArgumentException e) {
      return new HostPattern(text, null);
    }
  }

  boolean matches(Requester requester) {
    return text.equals(ANY)
        || text.equals(requester.host())
        || (network != null && network.contains(requester.address()));
  }

  /** The addresses that begin as one does. */
  public record Network(InetAddress base, int bits) {
    /**
     * Four numbers, or any colon: Java also reads shorter forms of addresses, and Kafka doesn't.
     */
    private static final Pattern ADDRESS = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+|.*:.*");

    /**
     * Reads an address, a slash, and how many of its bits count.
     *
     * @throws IllegalArgumentException where the text is not that
     */
    public static Network parse(String text) {
      int slash = text.indexOf('/');
      if (!ADDRESS.matcher(text.substring(0, slash)).matches()) {
        throw new IllegalArgumentException("Could not parse [" + text + "]");
      }
      InetAddress base = InetAddress.ofLiteral(text.substring(0, slash));
      int bits = Integer.parseInt(text.substring(slash + 1));
      if (bits < 0 || bits > base.getAddress().length * Byte.SIZE) {
        throw new IllegalArgumentException("An address has no " + bits + " bits");
      }
      return new Network(base, bits);
    }

    boolean contains(InetAddress address) {
      byte[] wanted = base.getAddress();
      byte[] given = address.getAddress();
      if (wanted.length != given.length) {
        return false;
      }
      for (int bit = 0; bit < bits; bit += Byte.SIZE) {
        int ignored = Math.max(0, bit + Byte.SIZE - bits);
        if ((wanted[bit / Byte.SIZE] ^ given[bit / Byte.SIZE]) >> ignored != 0) {
          return false;
        }
      }
      return true;
    }
  }
}
