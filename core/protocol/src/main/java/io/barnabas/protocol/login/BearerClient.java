package io.barnabas.protocol.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;

/** Shows a token to a server: the client's side of OAUTHBEARER (RFC 7628). */
public final class BearerClient implements ClientExchange {
  private final String token;
  private final Map<String, String> extensions;
  private boolean complete;

  /** With SASL extensions (KIP-342). */
  public BearerClient(String token, Map<String, String> extensions) {
    this.token = token;
    this.extensions = extensions;
  }

  @Override
  public String mechanism() {
    return "OAUTHBEARER";
  }

  @Override
  public byte[] first() {
    StringBuilder message = new StringBuilder("n,,\u0001auth=Bearer " + token + "\u0001");
    extensions.forEach((name, value) -> message.append(name + "=" + value + "\u0001"));
    return (message + "\u0001").getBytes(UTF_8);
  }

  /** Any word of the server is a refusal, which has to be confirmed. */
  @Override
  public byte[] answer(byte[] challenge) {
    complete = challenge.length == 0;
    return new byte[] {1};
  }

  @Override
  public boolean isComplete() {
    return complete;
  }
}
