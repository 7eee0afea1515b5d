package io.barnabas.registry.api;

import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.RegistryError;
import java.util.Iterator;
import java.util.function.Function;
import java.util.stream.Stream;

/** The part of a list that {@code offset} and {@code limit} ask for; by default all of it. */
record Page(long offset, long limit) {
  static Page of(Request request) {
    long offset = request.number("offset", 0);
    long limit = request.number("limit", -1);
    if (offset < 0) {
      throw RegistryError.BAD_REQUEST.because("The parameter offset must not be negative");
    }
    return new Page(offset, limit < 0 ? Long.MAX_VALUE : limit);
  }

  Response respond(Stream<?> elements) {
    return respond(elements, element -> element);
  }

  /** Serializes each element as it is sent, so that a long list is never held in memory. */
  <T> Response respond(Stream<T> elements, Function<T, ?> toJson) {
    return new Response.Chunked(
        200,
        json -> {
          json.writeStartArray();
          for (Iterator<T> it = elements.skip(offset).limit(limit).iterator(); it.hasNext(); ) {
            json.writeObject(toJson.apply(it.next()));
          }
          json.writeEndArray();
        });
  }
}
