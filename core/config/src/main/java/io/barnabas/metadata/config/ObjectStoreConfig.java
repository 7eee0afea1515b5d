package io.barnabas.metadata.config;

import io.barnabas.environment.Internal;
import io.barnabas.environment.ObjectKeys;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The {@code remote.storage.*} settings. Errors do not quote a URL, which may hold a secret. */
@Internal
public record ObjectStoreConfig(String url, Location location, int timeoutMs, int threads) {
  private static final String STORE_URL = "remote.storage.url";
  private static final String ENDPOINT = "remote.storage.s3.endpoint";
  private static final String REGION = "remote.storage.s3.region";
  private static final String PATH_STYLE = "remote.storage.s3.path.style";
  private static final String KEY_ID = "remote.storage.s3.access.key.id";
  private static final String SECRET = "remote.storage.s3.secret.access.key";

  /** Where the objects are. */
  public sealed interface Location {}

  /** A folder, by its absolute path. */
  public record Folder(Path root) implements Location {}

  /** A bucket. The prefix is empty or ends with a slash. */
  public record S3(
      String bucket,
      String prefix,
      Optional<URI> endpoint,
      Optional<String> region,
      boolean pathStyle,
      Optional<Keys> keys)
      implements Location {}

  /** Fixed credentials. */
  public record Keys(String id, String secret) {
    @Override
    public String toString() {
      return "[hidden]";
    }
  }

  static Optional<ObjectStoreConfig> read(ConfigValues values) {
    String url = text(values, STORE_URL).orElse("");
    Location location = url.isEmpty() ? null : location(parse(STORE_URL, url), values);
    for (String name : List.of(ENDPOINT, REGION, PATH_STYLE, KEY_ID, SECRET)) {
      require(
          location instanceof S3 || text(values, name).isEmpty(),
          name,
          "needs remote.storage.url=s3://bucket/prefix");
    }
    return location == null
        ? Optional.empty()
        : Optional.of(
            new ObjectStoreConfig(
                url,
                location,
                values.intOf("remote.storage.request.timeout.ms"),
                values.intOf("remote.storage.threads")));
  }

  private static Location location(URI url, ConfigValues values) {
    if ("s3".equalsIgnoreCase(url.getScheme())) {
      return s3(url, values);
    }
    require(
        "file".equalsIgnoreCase(url.getScheme()),
        STORE_URL,
        "must be s3://bucket/prefix or file:///path");
    require(
        !url.isOpaque() && url.getAuthority() == null,
        STORE_URL,
        "needs three slashes and an absolute path: file:///path");
    try {
      return new Folder(Path.of(url.getPath()));
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(STORE_URL + " has no valid path: " + e.getMessage(), e);
    }
  }

  private static S3 s3(URI url, ConfigValues values) {
    String bucket = Objects.requireNonNullElse(url.getAuthority(), "");
    require(
        bucket.matches("\\w[\\w.-]*"),
        STORE_URL,
        "needs a bucket's name after s3://; a server belongs in " + ENDPOINT);
    String prefix = url.getPath().replaceAll("^/|/$", "");
    require(
        prefix.isEmpty() || ObjectKeys.isValid(prefix),
        STORE_URL,
        "needs a prefix of ASCII names between single slashes, without spaces, . or ..");
    Optional<URI> endpoint = text(values, ENDPOINT).map(ObjectStoreConfig::endpoint);
    Optional<String> region = text(values, REGION);
    require(region.orElse("").matches("[\\w-]*"), REGION, "must be a name such as eu-west-1");
    Optional<String> id = text(values, KEY_ID);
    Optional<String> secret = text(values, SECRET);
    require(
        id.isPresent() == secret.isPresent(), KEY_ID, "and " + SECRET + " must be set together");
    return new S3(
        bucket,
        prefix.isEmpty() ? "" : prefix + "/",
        endpoint,
        region,
        values.find(PATH_STYLE) instanceof Boolean set ? set : endpoint.isPresent(),
        id.map(it -> new Keys(it, secret.orElseThrow())));
  }

  private static URI endpoint(String text) {
    URI url = parse(ENDPOINT, text);
    require(
        text.matches("https?://.*") && url.getHost() != null && url.getPort() <= 65535,
        ENDPOINT,
        "must be https://host[:port] or http://host[:port]");
    return url;
  }

  private static URI parse(String name, String text) {
    require(
        !text.matches("\\w+://[^/].*@.*"),
        name,
        "must not hold credentials; set " + KEY_ID + " and " + SECRET);
    try {
      URI url = new URI(text);
      require(url.getQuery() == null && url.getFragment() == null, name, "must have no ? or #");
      return url;
    } catch (URISyntaxException e) {
      throw new InvalidConfigException(
          name + " is not a URL: " + e.getReason() + " at index " + e.getIndex());
    }
  }

  private static Optional<String> text(ConfigValues values, String name) {
    String text = Objects.toString(values.find(name), "").strip();
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static void require(boolean holds, String name, String rule) {
    if (!holds) {
      throw new InvalidConfigException(name + " " + rule);
    }
  }
}
