package io.barnabas.plugin;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PluginSettings;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Configurable;
import org.jspecify.annotations.Nullable;

/**
 * Loads the classes of plugins. Their own jars come first, so that their libraries can be of other
 * versions than ours. All plugins share one loader: as in Kafka, they may share static state.
 */
final class PluginLoader extends URLClassLoader {
  private static final Map<List<Path>, PluginLoader> BY_JARS = new ConcurrentHashMap<>();

  /**
   * Kafka supplies this package's authorizers with ACLs from its metadata log. Here they would
   * never receive any.
   */
  private static final String METADATA_AUTHORIZERS = "org.apache.kafka.metadata.authorizer.";

  static {
    registerAsParallelCapable();
  }

  private final ClassLoader ours = PluginLoader.class.getClassLoader();

  private PluginLoader(List<Path> jars) {
    super(
        "plugins",
        jars.stream().map(PluginLoader::url).toArray(URL[]::new),
        getPlatformClassLoader());
  }

  /**
   * Returns the loader for the jars in {@code CLASSPATH}, followed by those in {@code plugin.path},
   * which defaults to the installation's plugins folder.
   */
  static PluginLoader of(Map<String, String> settings) {
    List<Path> jars = new ArrayList<>();
    for (String entry :
        System.getenv().getOrDefault("CLASSPATH", "").split(File.pathSeparator, -1)) {
      if (entry.endsWith("*")) {
        jars.addAll(jarsIn(Path.of(entry.substring(0, entry.length() - 1)), 1));
      } else if (!entry.isEmpty()) {
        jars.add(Path.of(entry));
      }
    }
    List<String> named = PluginSettings.listOf(settings, "plugin.path");
    for (String entry : named) {
      if (!Files.exists(Path.of(entry))) {
        throw new InvalidConfigException("plugin.path names " + entry + ", which does not exist");
      }
      jars.addAll(jarsIn(Path.of(entry), Integer.MAX_VALUE));
    }
    String home = System.getProperty("barnabas.home");
    if (named.isEmpty() && home != null) {
      jars.addAll(jarsIn(Path.of(home, "plugins"), Integer.MAX_VALUE));
    }
    return BY_JARS.computeIfAbsent(jars, PluginLoader::new);
  }

  private static List<Path> jarsIn(Path folder, int depth) {
    if (Files.notExists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder, depth, FileVisitOption.FOLLOW_LINKS)) {
      return files
          .filter(it -> it.toString().toLowerCase(Locale.ROOT).endsWith(".jar"))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException e) {
      throw new InvalidConfigException("Can't read the plugins in " + folder + ": " + e, e);
    }
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (name.startsWith(METADATA_AUTHORIZERS)) {
      throw new ClassNotFoundException(name);
    }
    boolean isShared = name.startsWith("org.apache.kafka.") || name.startsWith("org.slf4j.");
    try {
      return isShared ? shared(name) : super.findClass(name);
    } catch (ClassNotFoundException _) {
      // Plugins count on the libraries that Kafka ships, such as Jackson.
      return isShared ? super.findClass(name) : ours.loadClass(name);
    }
  }

  /**
   * Loads a class shared with the broker. Ignores plugin jars on the system class path, which are
   * there only for their resources.
   */
  private Class<?> shared(String name) throws ClassNotFoundException {
    Path source = jarOf(ours.getResource(fileOf(name)), name);
    Path library = jarOf(ours.getResource(fileOf(Configurable.class.getName())), name);
    if (source != null
        && library != null
        && !Objects.equals(source.getParent(), library.getParent())
        && source.equals(jarOf(findResource(fileOf(name)), name))) {
      throw new ClassNotFoundException(name);
    }
    return ours.loadClass(name);
  }

  /** Returns the jar that contains a class, or the class file itself if it is not in a jar. */
  private static @Nullable Path jarOf(@Nullable URL url, String name)
      throws ClassNotFoundException {
    try {
      return url == null
          ? null
          : Path.of(URI.create(url.toString().replaceFirst("^jar:(.*)!/.*", "$1"))).toRealPath();
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  @Override
  public @Nullable URL getResource(String name) {
    URL own = super.getResource(name);
    return own != null ? own : ours.getResource(name);
  }

  /**
   * Loads a plugin's class and the Kafka classes that it references, so that a missing class is
   * found before the first request.
   */
  Class<?> loadPlugin(String className) throws ClassNotFoundException, IOException {
    Class<?> plugin = loadClass(className);
    for (Class<?> type = plugin;
        type != null && equals(type.getClassLoader());
        type = type.getSuperclass()) {
      try (InputStream in = Objects.requireNonNull(getResourceAsStream(fileOf(type.getName())))) {
        for (var entry : ClassFile.of().parse(in.readAllBytes()).constantPool()) {
          if (entry instanceof ClassEntry named
              && named.asInternalName().matches("(org/apache/)?kafka/.*")) {
            loadClass(named.asInternalName().replace('/', '.'));
          }
        }
      }
    }
    return plugin;
  }

  private static String fileOf(String className) {
    return className.replace('.', '/') + ".class";
  }
}
