package io.barnabas.objectstore;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The isolated class loader of one cloud store. It loads the store's libraries from the {@code
 * stores} folder beside this module's jar, and our package that uses them. Other library versions
 * on the class path, such as a plugin's, are invisible to it.
 */
final class CloudClasses extends URLClassLoader {
  private static final String PACKAGE = "io.barnabas.objectstore.cloud.";
  private static final ClassLoader BROKER = CloudClasses.class.getClassLoader();

  /** One loader per store for the whole JVM, because the classes are never unloaded. */
  private static final Map<String, CloudClasses> LOADERS = new HashMap<>();

  static {
    registerAsParallelCapable();
  }

  private CloudClasses(String store, URL[] jars) {
    super(store, jars, getPlatformClassLoader());
  }

  /** Opens a cloud bucket. As a side effect, changes the thread's context class loader. */
  static Bucket open(String store, String className, ObjectStoreConfig config) throws IOException {
    Thread.currentThread().setContextClassLoader(loader(store));
    try {
      return loader(store)
          .loadClass(PACKAGE + className)
          .asSubclass(Bucket.class)
          .getConstructor(ObjectStoreConfig.class, config.location().getClass())
          .newInstance(config, config.location());
    } catch (ReflectiveOperationException e) {
      throw e.getCause() instanceof ObjectStoreException known
          ? known
          : new ObjectStoreException(
              Reason.MISCONFIGURED,
              "the store's client failed to start: " + Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  private static synchronized CloudClasses loader(String store) throws IOException {
    CloudClasses shared = LOADERS.get(store);
    if (shared == null) {
      Path module = module();
      Path index = module.resolveSibling("stores/" + store + ".path");
      if (!Files.exists(index)) {
        throw new ObjectStoreException(
            Reason.MISCONFIGURED,
            "the store's client is not in "
                + index.getParent()
                + "; without it only file:///path works");
      }
      List<URL> jars = new ArrayList<>(List.of(module.toUri().toURL()));
      for (String jar : Files.readString(index).strip().split(":", -1)) {
        jars.add(index.resolveSibling(jar).toUri().toURL());
      }
      shared = new CloudClasses(store, jars.toArray(URL[]::new));
      LOADERS.put(store, shared);
    }
    return shared;
  }

  /** Finds this module on the current class path, even if the AOT cache was built elsewhere. */
  private static Path module() throws IOException {
    String self = CloudClasses.class.getName().replace('.', '/') + ".class";
    String url = Objects.requireNonNull(BROKER.getResource(self)).toString();
    return Path.of(URI.create(url.replaceAll("^jar:|!?/" + self + "$", ""))).toRealPath();
  }

  /**
   * Registers our HTTP client outside META-INF/services, where a plugin's SDK would also find it.
   */
  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    return super.findResources(
        name.equals("META-INF/services/software.amazon.awssdk.http.SdkHttpService")
            ? "io/barnabas/objectstore/sdk-http-service.txt"
            : name);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    boolean isShared =
        name.startsWith("org.slf4j.")
            || (name.startsWith("io.barnabas.") && !name.startsWith(PACKAGE));
    return isShared ? BROKER.loadClass(name) : super.loadClass(name, resolve);
  }
}
