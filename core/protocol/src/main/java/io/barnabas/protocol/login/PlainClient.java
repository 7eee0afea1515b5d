package io.barnabas.protocol.login;

import java.nio.charset.StandardCharsets;

/** The client's side of PLAIN (RFC 4616). */
public final class PlainClient implements ClientExchange {
  private final String user;
  private final String password;
  private boolean complete;

  public PlainClient(String user, String password) {
    this.user = user;
    this.password = password;
  }

  @Override
  public String mechanism() {
    return "PLAIN";
  }

  @Override
  public String user() {
    return user;
  }

  @Override
  public byte[] first() {
    return ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public byte[] answer(byte[] token) {
    complete = true;
    return new byte[0];
  }

  @Override
  public boolean isComplete() {
    return complete;
  }
}
