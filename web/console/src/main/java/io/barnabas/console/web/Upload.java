package io.barnabas.console.web;

import java.io.InputStream;
import java.util.function.BooleanSupplier;

/**
 * A request body of any size, which its route reads as it arrives.
 *
 * @param isAwaited false once the client has closed the connection
 */
public record Upload(InputStream body, BooleanSupplier isAwaited) {
  static final Upload NONE = new Upload(InputStream.nullInputStream(), () -> true);
}
