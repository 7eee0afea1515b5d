import io.aiven.kafka.tieredstorage.storage.BytesRange;
import io.aiven.kafka.tieredstorage.storage.ObjectKey;
import io.aiven.kafka.tieredstorage.storage.StorageBackend;
import io.aiven.kafka.tieredstorage.storage.StorageBackendException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;

/**
 * Connects Aiven's plugin to the benchmark's store, as we found no S3 back end for it on Maven
 * Central. It signs nothing and computes no checksum, which is in Kafka's favour.
 */
public final class HttpBackend implements StorageBackend {
  private String url;

  private interface Call<T> {
    T on(HttpURLConnection connection) throws IOException;
  }

  @Override
  public void configure(Map<String, ?> settings) {
    url = settings.get("url") + "/";
    System.setProperty("http.maxConnections", "32");
  }

  @Override
  public long upload(InputStream content, ObjectKey key) throws StorageBackendException {
    return call(
        "PUT",
        key,
        connection -> {
          connection.setDoOutput(true);
          connection.setChunkedStreamingMode(256 << 10);
          long bytes;
          try (OutputStream body = connection.getOutputStream()) {
            bytes = content.transferTo(body);
          }
          connection.getInputStream().close();
          return bytes;
        });
  }

  @Override
  public InputStream fetch(ObjectKey key) throws StorageBackendException {
    return call("GET", key, HttpURLConnection::getInputStream);
  }

  @Override
  public InputStream fetch(ObjectKey key, BytesRange range) throws StorageBackendException {
    if (range.isEmpty()) {
      return InputStream.nullInputStream();
    }
    return call(
        "GET",
        key,
        connection -> {
          connection.setRequestProperty(
              "Range", "bytes=" + range.firstPosition() + "-" + range.lastPosition());
          return connection.getInputStream();
        });
  }

  @Override
  public void delete(ObjectKey key) throws StorageBackendException {
    call("DELETE", key, HttpURLConnection::getResponseCode);
  }

  private <T> T call(String method, ObjectKey key, Call<T> call) throws StorageBackendException {
    try {
      var connection = (HttpURLConnection) URI.create(url + key.value()).toURL().openConnection();
      connection.setRequestMethod(method);
      return call.on(connection);
    } catch (IOException e) {
      throw new StorageBackendException(method + " " + key.value() + " failed", e);
    }
  }
}
