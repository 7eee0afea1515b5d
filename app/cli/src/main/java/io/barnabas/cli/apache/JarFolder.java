package io.barnabas.cli.apache;

import io.barnabas.cli.UsageException;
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

  /** Fetches what is missing, and tells of it. */
  void complete(List<Jar> jars, PrintStream progress) throws IOException, InterruptedException {
    List<Jar> missing = jars.stream().filter(jar -> !Files.exists(place(jar))).toList();
    if (missing.isEmpty()) {
      return;
    }
    Files.createDirectories(folder);
    progress.printf("Fetching %d jars of Apache Kafka (first use only)", missing.size());
    try (HttpClient client = client();
        ExecutorService threads = Executors.newFixedThreadPool(DOWNLOADS_AT_ONCE)) {
      List<Future<Path>> downloads =
          missing.stream().map(jar -> threads.submit(() -> fetch(client, jar))).toList();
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

  private HttpClient client() throws IOException {
    HttpClient.Builder client =
        DownloadProxySelector.applyTo(HttpClient.newBuilder()).followRedirects(Redirect.NORMAL);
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

  private Path fetch(HttpClient client, Jar jar) throws IOException, InterruptedException {
    String failure = "";
    for (URI repository : repositories) {
      URI address = repository.resolve(jar.path());
      try {
        byte[] content = read(client, address);
        if (jar.isWhole(content)) {
          // Not createTempFile, whose files only their owner may read.
          Path part = folder.resolve(jar.name() + "." + UUID.randomUUID() + ".part");
          Files.write(part, content);
          return Files.move(part, place(jar), StandardCopyOption.ATOMIC_MOVE);
        }
        failure = address + " has another content than expected";
      } catch (IOException e) {
        String proxy = Proxies.ofProcess().find(address).map(it -> ", " + it.advice()).orElse("");
        failure = address + " can't be read (" + e + proxy + ")";
      }
    }
    throw new IOException(
        "%s. Name a Maven repository in MAVEN_REPOSITORY, or put %s into %s"
            .formatted(failure, jar.name(), folder));
  }

  private static byte[] read(HttpClient client, URI address)
      throws IOException, InterruptedException {
    if ("file".equals(address.getScheme())) {
      return Files.readAllBytes(Path.of(address));
    }
    HttpRequest request = HttpRequest.newBuilder(address).timeout(TIME_OUT).build();
    HttpResponse<byte[]> response = client.send(request, BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      throw new IOException("status " + response.statusCode());
    }
    return response.body();
  }
}
