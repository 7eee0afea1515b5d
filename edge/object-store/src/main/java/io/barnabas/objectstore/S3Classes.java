package io.barnabas.objectstore;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.metadata.config.ObjectStoreConfig;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Loads the AWS SDK from the folder {@code s3} beside this module's jar, and with it our package
 * that uses it. Another version of the SDK on the class path, such as a plugin's, is not seen.
 */
final class S3Classes extends URLClassLoader {
  private static final String PACKAGE = "io.barnabas.objectstore.s3.";
  private static final ClassLoader BROKER = S3Classes.class.getClassLoader();

  /** One for the JVM, as the classes are never unloaded. */
  private static @Nullable S3Classes shared;

  static {
    registerAsParallelCapable();
  }

  private S3Classes(URL[] jars) {
    super("s3", jars, getPlatformClassLoader());
  }

  /** Changes the thread's context class loader. */
  static Bucket open(ObjectStoreConfig config, ScheduledExecutorService timer) throws IOException {
    Thread.currentThread().setContextClassLoader(loader());
    try {
      return loader()
          .loadClass(PACKAGE + "S3Bucket")
          .asSubclass(Bucket.class)
          .getConstructor(ObjectStoreConfig.class, ScheduledExecutorService.class)
          .newInstance(config, timer);
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof ObjectStoreException known
          ? known
          : new ObjectStoreException(
              Reason.MISCONFIGURED,
              "the AWS SDK does not start: " + Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private static synchronized S3Classes loader() throws IOException {
    if (shared == null) {
      Path module = module();
      Path index = module.resolveSibling("s3/class-path");
      if (!Files.exists(index)) {
        throw new ObjectStoreException(
            Reason.MISCONFIGURED,
            "the AWS SDK is not in " + index.getParent() + "; without it only file:///path works");
      }
      List<URL> jars = new ArrayList<>(List.of(module.toUri().toURL()));
      for (String jar : Files.readString(index).strip().split(":", -1)) {
        jars.add(index.resolveSibling(jar).toUri().toURL());
      }
      shared = new S3Classes(jars.toArray(URL[]::new));
    }
    return shared;
  }

  /** The jar or folder on today's class path, wherever the ahead-of-time cache was made. */
  private static Path module() throws IOException {
    String self = S3Classes.class.getName().replace('.', '/') + ".class";
    String url = Objects.requireNonNull(BROKER.getResource(self)).toString();
    return Path.of(URI.create(url.replaceAll("^jar:|!?/" + self + "$", ""))).toRealPath();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    boolean isShared =
        name.startsWith("org.slf4j.")
            || (name.startsWith("io.barnabas.") && !name.startsWith(PACKAGE));
    return isShared ? BROKER.loadClass(name) : super.loadClass(name, resolve);
  }
}
