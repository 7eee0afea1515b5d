package io.barnabas.objectstore.cloud;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** The base class of stores that use no SDK. Sends and retries requests, and parses errors. */
abstract class RestBucket extends HttpBucket {
  private static final int ATTEMPTS = 3;
  private static final ByteBuffer NO_CONTENT = ByteBuffer.allocate(0);

  private final Link link;
  private final String bucketUrl;
  private final String addressSettings;

  RestBucket(
      ObjectStoreConfig config, URI endpoint, String bucket, String base, String addressSettings) {
    super(base);
    this.addressSettings = addressSettings;
    bucketUrl = endpoint.toString().replaceAll("/+$", "") + "/" + bucket;
    link = Link.toStore(config);
  }

  /** Adds credentials to a request. Called for each attempt. */
  abstract void authorize(SdkHttpRequest.Builder request, int contentBytes) throws IOException;

  /** Builds a request for an object, or for the bucket itself if the name is empty. */
  SdkHttpRequest.Builder request(SdkHttpMethod method, String name) {
    String path = name.isEmpty() ? "" : "/" + SdkHttpUtils.urlEncodeIgnoreSlashes(name);
    return SdkHttpRequest.builder()
        .method(method)
        .uri(URI.create(bucketUrl + path))
        .putHeader("User-Agent", "Barnabas");
  }

  @Override
  ByteBuffer read(String name, @Nullable String range, BodyReader<ByteBuffer> reader)
      throws IOException {
    var request = request(SdkHttpMethod.GET, name);
    return call(range == null ? request : request.putHeader("Range", range), reader, this::fail);
  }

  /** Returns false if the error response says that the object already exists. */
  boolean upload(SdkHttpRequest.Builder request, ByteBuffer content, Predicate<Refusal> exists)
      throws IOException {
    request.putHeader("Content-Type", "application/octet-stream");
    return call(request, content, (_, _) -> true, it -> !exists.test(it) && this.<Boolean>fail(it));
  }

  <T> T listing(SdkHttpRequest.Builder request, String root, Function<Xml, T> reader)
      throws IOException {
    try {
      return call(request, (_, body) -> Xml.parse(body, root), this::fail)
          .map(reader)
          .orElseThrow(HttpBucket::incompleteListing);
    } catch (NumberFormatException | DateTimeException e) {
      throw incompleteListing();
    }
  }

  /** Sends a DELETE. For a version, pass the required permission for use in the error message. */
  void remove(SdkHttpRequest.Builder request, @Nullable String permission) throws IOException {
    call(
        request,
        (_, _) -> true,
        it -> {
          var failure =
              permission == null
                  ? it.explain(addressSettings)
                  : it.explainForVersions(permission, addressSettings);
          if (failure.reason() != Reason.MISSING) {
            throw failure;
          }
          return false;
        });
  }

  @SuppressWarnings("TypeParameterUnusedInFormals") // this method always throws
  <T> T fail(Refusal refusal) {
    throw refusal.explain(addressSettings);
  }

  <T> T call(SdkHttpRequest.Builder request, BodyReader<T> reader, Function<Refusal, T> refused)
      throws IOException {
    return call(request, NO_CONTENT, reader, refused);
  }

  private <T> T call(
      SdkHttpRequest.Builder request,
      ByteBuffer content,
      BodyReader<T> reader,
      Function<Refusal, T> refused)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        authorize(request, content.remaining());
        HttpExecuteResponse answer = link.send(request, content);
        if (answer.httpResponse().isSuccessful()) {
          return consume(answer, reader);
        }
        Refusal refusal = consume(answer, RestBucket::refusal);
        if (attempt == ATTEMPTS || !refusal.isTransient()) {
          return refused.apply(refusal);
        }
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
      // The pauses total over a second, because Google allows one write per second to an object.
      LockSupport.parkNanos(attempt * ThreadLocalRandom.current().nextLong(350, 500) * 1_000_000);
    }
  }

  private static <T> T consume(HttpExecuteResponse answer, BodyReader<T> reader)
      throws IOException {
    try (AbortableInputStream body = Link.bodyOf(answer)) {
      try {
        return reader.read(answer.httpResponse(), body);
      } catch (ObjectStoreException e) {
        body.abort(); // closing would download the rest
        throw e;
      }
    }
  }

  private static Refusal refusal(SdkHttpResponse answer, InputStream body) throws IOException {
    return Xml.parse(body, "Error")
        .map(
            it ->
                new Refusal(
                    answer.statusCode(),
                    it.text("Code"),
                    it.text("Message") + " " + it.text("Details")))
        .orElse(new Refusal(answer.statusCode(), "", ""));
  }

  @Override
  public void close() {
    link.close();
  }
}
