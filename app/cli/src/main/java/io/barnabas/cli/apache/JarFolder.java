package io.barnabas.cli.apache;

import io.barnabas.cli.UsageException;
import io.barnabas.security.proxy.ForwardProxy;
import io.barnabas.security.proxy.Proxies;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Keeps jars in a folder, and fetches those that are missing. A jar gets its name only after its
 * checksum was found right, so one that is there is whole.
 *
 * @param repositories Maven repositories, each ending in a slash; the first that has a jar gives it
 * @param certificates a PEM file of authorities to trust beside the JVM's own
 */
record JarFolder(Path folder, List<URI> repositories, @Nullable Path certificates) {
  private static final int DOWNLOADS_AT_ONCE = 8;
  private static final Duration TIME_OUT = Duration.ofMinutes(2);
  private static final Duration CONNECT_TIME_OUT = Duration.ofSeconds(20);

  /** Fetches what is missing, and tells of it. */
  void complete(List<Jar> jars, PrintStream progress) throws IOException, InterruptedException {
    List<Jar> missing = jars.stream().filter(jar -> !Files.exists(place(jar))).toList();
    if (missing.isEmpty()) {
      return;
    }
    Files.createDirectories(folder);
    progress.printf("Fetching %d jars of Apache Kafka (first use only)", missing.size());
    try (HttpClient proxied = client(DownloadProxySelector.applyTo(HttpClient.newBuilder()));
        HttpClient plain = client(HttpClient.newBuilder().connectTimeout(CONNECT_TIME_OUT));
        ExecutorService threads = Executors.newFixedThreadPool(DOWNLOADS_AT_ONCE)) {
      List<Future<Path>> downloads =
          missing.stream().map(jar -> threads.submit(() -> fetch(proxied, plain, jar))).toList();
      try {
        for (Future<Path> download : downloads) {
          download.get();
          progress.print('.');
        }
      } catch (ExecutionException e) {
        threads.shutdownNow();
        throw new UsageException(reason(e));
      } finally {
        progress.println();
      }
    }
  }

  private HttpClient client(HttpClient.Builder client) throws IOException {
    client.followRedirects(Redirect.NORMAL);
    try {
      return (certificates == null ? client : client.sslContext(SystemTrust.context(certificates)))
          .build();
    } catch (GeneralSecurityException e) {
      throw new UsageException("can't use the certificates in " + certificates + ": " + e);
    }
  }

  private static String reason(ExecutionException e) {
    Throwable cause = e.getCause();
    return String.valueOf(cause == null ? e.getMessage() : cause.getMessage());
  }

  /** The jars' files. */
  List<Path> files(List<Jar> jars) {
    return jars.stream().map(this::place).toList();
  }

  private Path place(Jar jar) {
    return folder.resolve(jar.name());
  }

  private Path fetch(HttpClient proxied, HttpClient plain, Jar jar)
      throws IOException, InterruptedException {
    String failure = "";
    for (URI repository : repositories) {
      URI address = repository.resolve(jar.path());
      try {
        byte[] content = read(proxied, plain, address);
        if (jar.isWhole(content)) {
          // Not createTempFile, whose files only their owner may read.
          Path part = folder.resolve(jar.name() + "." + UUID.randomUUID() + ".part");
          Files.write(part, content);
          return Files.move(part, place(jar), StandardCopyOption.ATOMIC_MOVE);
        }
        failure = address + " has another content than expected";
      } catch (IOException e) {
        failure = address + " can't be read (" + e + ")";
      }
    }
    throw new IOException(
        "%s. Name a Maven repository in MAVEN_REPOSITORY, or put %s into %s"
            .formatted(failure, jar.name(), folder));
  }

  /** A company's own repository may be one that its proxy does not reach. */
  private static byte[] read(HttpClient proxied, HttpClient plain, URI address)
      throws IOException, InterruptedException {
    if ("file".equals(address.getScheme())) {
      return Files.readAllBytes(Path.of(address));
    }
    try {
      return download(proxied, address);
    } catch (IOException e) {
      ForwardProxy proxy = Proxies.ofProcess().find(address).orElseThrow(() -> e);
      try {
        return download(plain, address);
      } catch (IOException other) {
        throw new IOException("through " + proxy + ": " + e + "; without it: " + other, other);
      }
    }
  }

  private static byte[] download(HttpClient client, URI address)
      throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(address).timeout(TIME_OUT).build();
    HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      throw new IOException("status " + response.statusCode());
    }
    return response.body();
  }
}
