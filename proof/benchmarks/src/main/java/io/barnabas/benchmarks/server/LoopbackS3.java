package io.barnabas.benchmarks.server;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A minimal S3 server for tiering, which delays each response by 30 ms. A real server on the same
 * cores would dominate the measurement. This server sends from the page cache, and verifies only
 * the broker's probe upload, which has two checksums.
 */
public final class LoopbackS3 implements AutoCloseable {
  public static final String BUCKET = "bucket";
  private static final Duration DELAY = Duration.ofMillis(30);
  private static final int RANGE_BYTES = 1 << 20;

  /**
   * Without {@code keepsRecords}, a backup's segments are still kept up to this total, which
   * exceeds what the backup reads back in a run.
   */
  private static final long KEPT_BYTES = 600_000_000;

  private final ServerSocketChannel listener = ServerSocketChannel.open();
  private final NavigableMap<String, Path> objects = new ConcurrentSkipListMap<>();
  private final LongAdder requests = new LongAdder();
  private final LongAdder receivedBytes = new LongAdder();
  private final Path folder;
  private final boolean keepsRecords;
  private final int port = BrokerProcess.freePort();
  private volatile boolean isDown;

  /**
   * @param keepsRecords false discards uploaded records to spare the brokers' disk, for rows that
   *     do not read them
   */
  public LoopbackS3(Path parent, boolean keepsRecords) throws IOException {
    this.keepsRecords = keepsRecords;
    folder = Files.createTempDirectory(parent, "bucket");
    listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 256);
    Thread.ofPlatform().daemon().start(this::accept);
  }

  String endpoint() {
    return "http://127.0.0.1:" + port;
  }

  /** While it is down, the store closes each connection that sends a request. */
  public void setDown(boolean isDown) {
    this.isDown = isDown;
  }

  public long requests() {
    return requests.sum();
  }

  public long receivedBytes() {
    return receivedBytes.sum();
  }

  /** Counts the complete restore points taken after the given time. */
  public long pointsAfter(long timeMs) {
    return objects.subMap("backup/points/", "backup/points0").keySet().stream()
        .map(it -> it.split("-", -1))
        .filter(it -> Long.parseLong(it[2]) > timeMs && it[3].equals("complete"))
        .count();
  }

  /** Returns the file of the first object whose key contains {@code part}. */
  public Path find(String part) {
    return entry(part).getValue();
  }

  private Map.Entry<String, Path> entry(String part) {
    return objects.entrySet().stream()
        .filter(it -> it.getKey().contains(part))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the bytes per second that this many raw connections download in ranges of 1 MB. */
  public double parallelRate(int connections, Duration time) {
    long startNs = System.nanoTime();
    var readers =
        Stream.generate(
                () ->
                    CompletableFuture.supplyAsync(
                        () -> readUntil(startNs + time.toNanos()), Thread.ofPlatform()::start))
            .limit(connections)
            .toList();
    return readers.stream().mapToLong(CompletableFuture::join).sum()
        * 1e9
        / (System.nanoTime() - startNs);
  }

  private long readUntil(long endNs) {
    String request =
        "GET /%s/%s HTTP/1.1\r\nRange: bytes=0-%d\r\n\r\n"
            .formatted(BUCKET, entry(".log").getKey(), RANGE_BYTES - 1);
    try (SocketChannel channel = SocketChannel.open(listener.getLocalAddress())) {
      Connection connection = new Connection(channel);
      long bytes = 0;
      for (; System.nanoTime() < endNs; bytes += RANGE_BYTES) {
        connection.send(request);
        connection.headers();
        connection.copy(RANGE_BYTES, null);
      }
      return bytes;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() {
    try {
      while (true) {
        SocketChannel channel = listener.accept();
        Thread.ofPlatform().daemon().start(() -> serve(channel));
      }
    } catch (IOException closed) {
      // The listener was closed at the end of the benchmark row.
    }
  }

  private void serve(SocketChannel channel) {
    try (channel) {
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      Connection connection = new Connection(channel);
      while (true) {
        serve(connection);
      }
    } catch (IOException closed) {
      // Closing the connection is enough to notify the broker.
    }
  }

  private void serve(Connection connection) throws IOException {
    String[] request = connection.line().split(" ", -1);
    if (isDown) {
      throw new EOFException();
    }
    URI target = URI.create(request[1]);
    String key = target.getPath().replaceFirst("^/" + BUCKET + "/?", "");
    Map<String, String> fields = connection.headers();
    fields.putAll(pairs(Stream.of(Objects.toString(target.getQuery(), "").split("&")), "="));
    requests.increment();
    if (request[0].equals("PUT")) {
      write(connection, key, fields);
      return;
    }
    LockSupport.parkNanos(DELAY.toNanos());
    if (request[0].equals("DELETE")) {
      objects.remove(key);
      connection.respond(200, "");
    } else if (key.isEmpty()) {
      connection.respond(200, listing(fields));
    } else {
      read(connection, objects.get(key), fields.getOrDefault("range", ""));
    }
  }

  private void write(Connection connection, String key, Map<String, String> fields)
      throws IOException {
    Path file = Files.createTempFile(folder, "", "");
    String probe = fields.containsKey("content-md5") ? fields.get("x-amz-checksum-crc32c") : null;
    try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
      long sizeBytes = connection.body(fields, probe == null && isDropped(key) ? null : out);
      receivedBytes.add(sizeBytes);
      if (out.size() < sizeBytes) {
        // Pad a discarded object to its full size, because backup checks the listed sizes.
        out.write(ByteBuffer.allocate(1), sizeBytes - 1);
      }
    }
    LockSupport.parkNanos(DELAY.toNanos());
    if (probe != null && !hasCrc(file, probe)) {
      connection.respond(400, "<Error><Code>BadDigest</Code></Error>");
    } else if (fields.containsKey("if-none-match")) {
      connection.respond(objects.putIfAbsent(key, file) == null ? 200 : 412, "");
    } else {
      objects.put(key, file);
      connection.respond(200, "");
    }
  }

  private boolean isDropped(String key) {
    boolean isReadBack = receivedBytes() < KEPT_BYTES && pointsAfter(0) > 0;
    return !keepsRecords && key.endsWith(".log") && !isReadBack;
  }

  private static boolean hasCrc(Path file, String base64) throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(Files.readAllBytes(file));
    return (int) crc.getValue() == ByteBuffer.wrap(Base64.getDecoder().decode(base64)).getInt();
  }

  private static void read(Connection connection, @Nullable Path file, String range)
      throws IOException {
    if (file == null) {
      connection.respond(404, "<Error><Code>NoSuchKey</Code></Error>");
      return;
    }
    try (FileChannel in = FileChannel.open(file)) {
      String[] bounds = range.split("[=-]", -1);
      long at = range.isEmpty() ? 0 : Long.parseLong(bounds[1]);
      long end = range.isEmpty() ? in.size() : Math.min(in.size(), Long.parseLong(bounds[2]) + 1);
      connection.send(
          "HTTP/1.1 %d \r\nContent-Range: bytes %d-%d/%d\r\nContent-Length: %d\r\n\r\n"
              .formatted(range.isEmpty() ? 200 : 206, at, end - 1, in.size(), end - at));
      while (at < end) {
        at += in.transferTo(at, end - at, connection.channel);
      }
    }
  }

  private String listing(Map<String, String> fields) {
    return objects.tailMap(fields.getOrDefault("start-after", ""), false).entrySet().stream()
        .filter(it -> it.getKey().startsWith(fields.getOrDefault("prefix", "")))
        .limit(Long.parseLong(fields.getOrDefault("max-keys", "1000")))
        .map(
            it ->
                "<Contents><Key>%s</Key><Size>%d</Size><LastModified>%s</LastModified></Contents>"
                    .formatted(it.getKey(), it.getValue().toFile().length(), Instant.now()))
        .collect(Collectors.joining("", "<Result><IsTruncated>false</IsTruncated>", "</Result>"));
  }

  private static Map<String, String> pairs(Stream<String> texts, String separator) {
    Map<String, String> pairs = new HashMap<>();
    texts
        .map(it -> it.split(separator, 2))
        .forEach(it -> pairs.put(it[0].toLowerCase(Locale.ROOT), it[it.length - 1]));
    return pairs;
  }

  @Override
  public void close() throws IOException {
    listener.close();
    BrokerProcess.removeFolder(folder);
  }

  /** The client or server side of an HTTP/1.1 connection. */
  private static final class Connection {
    final SocketChannel channel;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 << 10).flip();

    Connection(SocketChannel channel) {
      this.channel = channel;
    }

    private ByteBuffer filled() throws IOException {
      if (!buffer.hasRemaining()) {
        if (channel.read(buffer.clear()) < 0) {
          throw new EOFException();
        }
        buffer.flip();
      }
      return buffer;
    }

    String line() throws IOException {
      StringBuilder line = new StringBuilder();
      for (byte next = filled().get(); next != '\n'; next = filled().get()) {
        line.append((char) next);
      }
      return line.toString().strip();
    }

    Map<String, String> headers() throws IOException {
      List<String> lines = new ArrayList<>();
      for (String line = line(); !line.isEmpty(); line = line()) {
        lines.add(line);
      }
      return pairs(lines.stream(), ": ");
    }

    long body(Map<String, String> headers, @Nullable FileChannel out) throws IOException {
      if (headers.containsKey("expect")) {
        send("HTTP/1.1 100 Continue\r\n\r\n");
      }
      long bytes = Long.parseLong(headers.getOrDefault("content-length", "0"));
      if (!headers.containsKey("transfer-encoding")) {
        copy(bytes, out);
        return bytes;
      }
      for (long chunk = -1; chunk != 0; headers()) {
        chunk = Long.parseLong(line(), 16);
        bytes += chunk;
        copy(chunk, out);
      }
      return bytes;
    }

    void copy(long bytes, @Nullable FileChannel out) throws IOException {
      for (long left = bytes; left > 0; ) {
        int count = (int) Math.min(left, filled().remaining());
        count = out == null ? count : out.write(buffer.slice(buffer.position(), count));
        buffer.position(buffer.position() + count);
        left -= count;
      }
    }

    void respond(int status, String body) throws IOException {
      send("HTTP/1.1 " + status + " \r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    void send(String text) throws IOException {
      channel.write(StandardCharsets.US_ASCII.encode(text));
    }
  }
}
