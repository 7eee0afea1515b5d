package io.barnabas.config;

import io.barnabas.config.ObjectStoreConfig.Azure;
import io.barnabas.config.ObjectStoreConfig.Folder;
import io.barnabas.config.ObjectStoreConfig.Google;
import io.barnabas.config.ObjectStoreConfig.Keys;
import io.barnabas.config.ObjectStoreConfig.Location;
import io.barnabas.config.ObjectStoreConfig.Network;
import io.barnabas.config.ObjectStoreConfig.S3;
import io.barnabas.config.ObjectStoreConfig.Secret;
import io.barnabas.config.ObjectStoreConfig.Truststore;
import io.barnabas.environment.ObjectKeys;
import java.io.File;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Reads and validates the object store's settings. Errors never quote values, because they may
 * contain secrets.
 */
record ObjectStoreSettings(ConfigValues values) {
  private static final String STORE_URL = "remote.storage.url";
  private static final String VERSIONS = "remote.storage.delete.versions";
  private static final String ENDPOINT = "remote.storage.s3.endpoint";
  private static final String REGION = "remote.storage.s3.region";
  private static final String PATH_STYLE = "remote.storage.s3.path.style";
  private static final String KEY_ID = "remote.storage.s3.access.key.id";
  private static final String SECRET = "remote.storage.s3.secret.access.key";
  private static final String ACCOUNT = "remote.storage.azure.account.name";
  private static final String ACCOUNT_KEY = "remote.storage.azure.account.key";
  private static final String SAS = "remote.storage.azure.sas.token";
  private static final String AZURE_ENDPOINT = "remote.storage.azure.endpoint.url";
  private static final String GCS_ENDPOINT = "remote.storage.gcs.endpoint.url";
  private static final String GCS_JSON = "remote.storage.gcs.credentials.json";
  private static final String GCS_PATH = "remote.storage.gcs.credentials.path";
  private static final String PROXY = "remote.storage.proxy.url";
  private static final String PROXY_USER = "remote.storage.proxy.username";
  private static final String PROXY_PASSWORD = "remote.storage.proxy.password";
  private static final String TRUSTSTORE = "remote.storage.ssl.truststore.location";
  private static final String TRUST_TYPE = "remote.storage.ssl.truststore.type";
  private static final String TRUST_PASSWORD = "remote.storage.ssl.truststore.password";

  Optional<ObjectStoreConfig> read() {
    String url = text(STORE_URL).orElse("");
    Location location = url.isEmpty() ? null : location(parse(STORE_URL, url));
    onlyIf(
        location instanceof S3,
        STORE_URL + "=s3://bucket/prefix or oss://bucket/prefix",
        ENDPOINT,
        REGION,
        PATH_STYLE,
        KEY_ID,
        SECRET);
    onlyIf(
        location instanceof Azure,
        STORE_URL + "=azure://container/prefix",
        ACCOUNT,
        ACCOUNT_KEY,
        SAS,
        AZURE_ENDPOINT);
    onlyIf(
        location instanceof Google,
        STORE_URL + "=gs://bucket/prefix",
        GCS_ENDPOINT,
        GCS_JSON,
        GCS_PATH);
    onlyIf(
        location != null && !(location instanceof Folder),
        "a bucket in " + STORE_URL,
        VERSIONS,
        PROXY,
        TRUSTSTORE);
    onlyIf(text(PROXY).isPresent(), PROXY, PROXY_USER, PROXY_PASSWORD);
    onlyIf(text(TRUSTSTORE).isPresent(), TRUSTSTORE, TRUST_TYPE, TRUST_PASSWORD);
    return location == null
        ? Optional.empty()
        : Optional.of(
            new ObjectStoreConfig(
                url,
                location,
                new Network(
                    text(PROXY).map(ObjectStoreSettings::proxy),
                    keys(PROXY_USER, PROXY_PASSWORD),
                    text(TRUSTSTORE).map(this::truststore)),
                Optional.ofNullable((Boolean) values.find(VERSIONS)),
                values.intOf("remote.storage.request.timeout.ms"),
                values.intOf("remote.storage.threads")));
  }

  private Location location(URI url) {
    return switch (Objects.toString(url.getScheme(), "").toLowerCase(Locale.ROOT)) {
      case "s3" -> s3(url, false);
      case "oss" -> s3(url, true);
      case "azure" -> azure(url);
      case "gs" -> google(url);
      case "file" -> folder(url);
      default ->
          throw new InvalidConfigException(
              STORE_URL
                  + " must be s3://bucket/prefix or file:///path, or begin with azure://, gs:// or oss://");
    };
  }

  private static Folder folder(URI url) {
    require(
        !url.isOpaque() && url.getAuthority() == null,
        STORE_URL,
        "needs three slashes and an absolute path: file:///path");
    try {
      // Unlike Path.of, File takes the /C:/folder of a URL on Windows.
      return new Folder(new File(url.getPath()).toPath());
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException(STORE_URL + " has no valid path: " + e.getMessage(), e);
    }
  }

  private S3 s3(URI url, boolean isAlibaba) {
    Optional<URI> endpoint = endpoint(ENDPOINT);
    Optional<String> region = text(REGION);
    require(region.orElse("").matches("[\\w-]*"), REGION, "must be a name such as eu-west-1");
    if (isAlibaba && endpoint.isEmpty()) {
      require(region.isPresent(), REGION, "or " + ENDPOINT + " must be set for oss://");
      endpoint =
          region.map(
              it -> URI.create("https://s3.oss-" + it.replaceFirst("^oss-", "") + ".aliyuncs.com"));
    }
    return new S3(
        bucket(url, ENDPOINT),
        prefix(url),
        endpoint,
        region,
        values.find(PATH_STYLE) instanceof Boolean set ? set : endpoint.isPresent() && !isAlibaba,
        keys(KEY_ID, SECRET),
        isAlibaba);
  }

  private Azure azure(URI url) {
    String container = bucket(url, AZURE_ENDPOINT);
    require(
        container.matches("[a-z0-9-]+"),
        STORE_URL,
        "needs a container's name after azure://; the account belongs in " + ACCOUNT);
    String account = text(ACCOUNT).orElse("");
    require(
        account.matches("[a-z0-9]{3,24}"),
        ACCOUNT,
        "must be set to 3 to 24 lower-case letters and digits");
    notBoth(ACCOUNT_KEY, SAS);
    Optional<String> key = text(ACCOUNT_KEY);
    require(
        key.stream().allMatch(it -> it.length() % 4 == 0 && it.matches("[A-Za-z0-9+/]+={0,2}")),
        ACCOUNT_KEY,
        "must be the key in Base64; of a connection string, the part after AccountKey=");
    URI endpoint =
        endpoint(AZURE_ENDPOINT)
            .orElse(URI.create("https://" + account + ".blob.core.windows.net"));
    return new Azure(
        container,
        prefix(url),
        endpoint,
        key.map(it -> new Keys(account, it)),
        text(SAS).map(ObjectStoreSettings::sas));
  }

  private static Secret sas(String text) {
    String query = text.replaceFirst("^\\?", "").replace("+", "%2B");
    require(
        query.replaceAll("%\\p{XDigit}{2}", "").matches("\\w+=[\\w=&:,./~-]+")
            && ("&" + query).contains("&sig="),
        SAS,
        "must be the part of a SAS URL after the ?, such as sv=...&sig=...");
    return new Secret(query.replaceAll("=(?==?(&|$))", "%3D"));
  }

  private Google google(URI url) {
    notBoth(GCS_JSON, GCS_PATH);
    return new Google(
        bucket(url, GCS_ENDPOINT),
        prefix(url),
        endpoint(GCS_ENDPOINT).orElse(URI.create("https://storage.googleapis.com")),
        text(GCS_JSON).map(Secret::new),
        text(GCS_PATH));
  }

  private static String bucket(URI url, String endpointName) {
    String bucket = Objects.requireNonNullElse(url.getAuthority(), "");
    require(
        bucket.matches("\\w[\\w.-]*"),
        STORE_URL,
        "needs a bucket's name after "
            + url.getScheme()
            + "://; a server belongs in "
            + endpointName);
    return bucket;
  }

  private static String prefix(URI url) {
    String prefix = url.getPath().replaceAll("^/|/$", "");
    require(
        prefix.isEmpty() || ObjectKeys.isValid(prefix),
        STORE_URL,
        "needs a prefix of ASCII names between single slashes, without spaces, . or ..");
    return prefix.isEmpty() ? "" : prefix + "/";
  }

  private Optional<URI> endpoint(String name) {
    return text(name)
        .map(
            text -> {
              URI url = parse(name, text);
              require(
                  text.matches("https?://.*") && url.getHost() != null && url.getPort() <= 65535,
                  name,
                  "must be https://host[:port] or http://host[:port]");
              onlyIf(text.startsWith("https"), "https:// in " + name, TRUSTSTORE);
              return url;
            });
  }

  private static URI proxy(String text) {
    URI url = parse(PROXY, text.replaceFirst("/$", ""));
    require(
        text.matches("http://[^/]+/?") && url.getPort() > 0 && url.getPort() <= 65535,
        PROXY,
        "must be http://host:port");
    return url;
  }

  private Truststore truststore(String file) {
    String type = text(TRUST_TYPE).orElse(file.matches("(?i).*\\.(pem|crt|cer)") ? "PEM" : "JKS");
    require(type.matches("(?i)PEM|JKS|PKCS12"), TRUST_TYPE, "must be PEM, JKS or PKCS12");
    onlyIf(!type.equalsIgnoreCase("PEM"), "a JKS or PKCS12 file", TRUST_PASSWORD);
    return new Truststore(file, type, text(TRUST_PASSWORD).map(Secret::new));
  }

  private Optional<Keys> keys(String id, String secret) {
    require(
        text(id).isPresent() == text(secret).isPresent(),
        id,
        "and " + secret + " must be set together");
    return text(id).map(it -> new Keys(it, text(secret).orElseThrow()));
  }

  private static URI parse(String name, String text) {
    require(
        !text.matches("(?i)(s3|oss|gs|azure|file|https?)://[^/].*@.*"),
        name,
        "must not hold credentials; they have settings of their own");
    try {
      URI url = new URI(text);
      require(url.getQuery() == null && url.getFragment() == null, name, "must have no ? or #");
      return url;
    } catch (URISyntaxException e) {
      throw new InvalidConfigException(
          name + " is not a URL: " + e.getReason() + " at index " + e.getIndex());
    }
  }

  private Optional<String> text(String name) {
    String text = Objects.toString(values.find(name), "").strip();
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /** Refuses settings that would have no effect. */
  private void onlyIf(boolean applies, String needed, String... names) {
    for (String name : names) {
      if (!applies && text(name).isPresent()) {
        throw new InvalidConfigException(name + " needs " + needed);
      }
    }
  }

  private void notBoth(String one, String other) {
    require(
        text(one).isEmpty() || text(other).isEmpty(), one, "and " + other + " exclude each other");
  }

  private static void require(boolean holds, String name, String rule) {
    if (!holds) {
      throw new InvalidConfigException(name + " " + rule);
    }
  }
}
