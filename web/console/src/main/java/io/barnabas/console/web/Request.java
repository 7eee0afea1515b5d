package io.barnabas.console.web;

import io.barnabas.observability.status.Permit;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

/**
 * What a visitor asks.
 *
 * @param visitor who asks
 * @param user the visitor's name, empty where nobody asked for it
 * @param names the parts of the path that the route has names for
 * @param query what follows the path
 */
public record Request(
    Visitor visitor,
    String user,
    Permit permit,
    Map<String, String> names,
    Map<String, String> query,
    ByteBuffer body,
    Upload upload) {
  public Request(
      Visitor visitor,
      String user,
      Permit permit,
      Map<String, String> names,
      Map<String, String> query,
      ByteBuffer body) {
    this(visitor, user, permit, names, query, body, Upload.NONE);
  }

  /** A part of the path by its name in the route. */
  public String name(String name) {
    return Objects.requireNonNull(names.get(name), name);
  }

  /** A value of the query, empty if it is not there. */
  public String text(String name) {
    return query.getOrDefault(name, "");
  }

  /**
   * A number of the query.
   *
   * @throws BadRequestException if it is none
   */
  public long number(String name, long otherwise) {
    String text = text(name);
    return text.isEmpty() ? otherwise : parse(name, text);
  }

  /**
   * A number in the path.
   *
   * @throws BadRequestException if it is none
   */
  public long numberIn(String name) {
    return parse(name, name(name));
  }

  private static long parse(String name, String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new BadRequestException(name + " is a number, not '" + text + "'");
    }
  }

  public boolean flag(String name) {
    return text(name).equals("true");
  }

  /**
   * The body.
   *
   * @throws BadRequestException if it has another form
   */
  public <T> T body(Class<T> type) {
    byte[] json = new byte[body.remaining()];
    body.duplicate().get(json);
    T body = Json.read(json, type);
    if (body == null || (body instanceof Object[] items && Arrays.asList(items).contains(null))) {
      throw new BadRequestException("the request's body is not as expected: a value is null");
    }
    return body;
  }
}
