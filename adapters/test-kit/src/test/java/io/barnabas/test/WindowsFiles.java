package io.barnabas.test;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A default file system for Linux that rejects what Windows rejects: opening a directory, renaming
 * a directory with an open file, replacing an open file, some file names, and Unix attributes.
 */
public final class WindowsFiles extends FileSystemProvider {
  private final FileSystemProvider linux;
  private final FileSystem inner;
  private final FileSystem outer = new Outer();

  public WindowsFiles(FileSystemProvider linux) {
    this.linux = linux;
    inner = linux.getFileSystem(URI.create("file:///"));
  }

  private final class Wrapped implements InvocationHandler {
    private final Path path;

    Wrapped(Path path) {
      this.path = path;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
      if (method.getName().equals("getFileSystem")) {
        return outer;
      }
      if (method.isDefault()) {
        return InvocationHandler.invokeDefault(proxy, method, arguments);
      }
      for (int i = 0; arguments != null && i < arguments.length; i++) {
        arguments[i] = arguments[i] instanceof Path other ? real(other) : arguments[i];
      }
      try {
        Object result = method.invoke(path, arguments);
        return result instanceof Path other ? wrap(other) : result;
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    }
  }

  private Path wrap(Path path) {
    return (Path) Proxy.newProxyInstance(null, new Class<?>[] {Path.class}, new Wrapped(path));
  }

  private static Path real(Path path) {
    return Proxy.isProxyClass(path.getClass())
        ? ((Wrapped) Proxy.getInvocationHandler(path)).path
        : path;
  }

  private boolean hasOpenFile(Path path) throws IOException {
    try (DirectoryStream<Path> descriptors =
        Files.newDirectoryStream(inner.getPath("/proc/self/fd"))) {
      for (Path descriptor : descriptors) {
        try {
          Path file = Files.readSymbolicLink(descriptor);
          if (file.startsWith(path.toAbsolutePath()) && !file.toString().endsWith(" (deleted)")) {
            return true;
          }
        } catch (IOException closed) {
          // The descriptor was closed in the meantime.
        }
      }
    }
    return false;
  }

  @Override
  public void move(Path from, Path to, CopyOption... options) throws IOException {
    if (Files.isDirectory(to)
        || hasOpenFile(real(to))
        || (Files.isDirectory(from) && hasOpenFile(real(from)))) {
      throw new AccessDeniedException(from.toString(), to.toString(), null);
    }
    linux.move(real(from), real(to), options);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    if (Files.isDirectory(path)) {
      throw new AccessDeniedException(path.toString());
    }
    if (attributes.length > 0) {
      throw new UnsupportedOperationException(attributes[0].name());
    }
    if (path.startsWith("/proc") || path.startsWith("/etc")) {
      throw new NoSuchFileException(path.toString());
    }
    return linux.newFileChannel(real(path), options);
  }

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    return type == PosixFileAttributeView.class
        ? null
        : linux.getFileAttributeView(real(path), type, options);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    if (type == PosixFileAttributes.class) {
      throw new UnsupportedOperationException();
    }
    return linux.readAttributes(real(path), type, options);
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String names, LinkOption... options)
      throws IOException {
    if (names.startsWith("unix:") || names.startsWith("posix:")) {
      throw new UnsupportedOperationException(names);
    }
    return linux.readAttributes(real(path), names, options);
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path folder, DirectoryStream.Filter<? super Path> filter) throws IOException {
    List<Path> entries = new ArrayList<>();
    try (var stream = linux.newDirectoryStream(real(folder), it -> filter.accept(wrap(it)))) {
      stream.forEach(it -> entries.add(wrap(it)));
    }
    return new DirectoryStream<>() {
      @Override
      public Iterator<Path> iterator() {
        return entries.iterator();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public String getScheme() {
    return "file";
  }

  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> settings) {
    return outer;
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    return outer;
  }

  @Override
  public Path getPath(URI uri) {
    return wrap(linux.getPath(uri));
  }

  @Override
  public void createDirectory(Path folder, FileAttribute<?>... attributes) throws IOException {
    linux.createDirectory(real(folder), attributes);
  }

  @Override
  public void delete(Path path) throws IOException {
    linux.delete(real(path));
  }

  @Override
  public void copy(Path from, Path to, CopyOption... options) throws IOException {
    linux.copy(real(from), real(to), options);
  }

  @Override
  public boolean isSameFile(Path one, Path other) throws IOException {
    return linux.isSameFile(real(one), real(other));
  }

  @Override
  public boolean isHidden(Path path) {
    return false;
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    return linux.getFileStore(real(path));
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    linux.checkAccess(real(path), modes);
  }

  @Override
  public void setAttribute(Path path, String name, Object value, LinkOption... options)
      throws IOException {
    linux.setAttribute(real(path), name, value, options);
  }

  private final class Outer extends FileSystem {
    @Override
    public Path getPath(String first, String... more) {
      Path path = inner.getPath(first, more);
      if (path.toString().chars().anyMatch(it -> "<>:\"|?*".indexOf(it) >= 0)) {
        throw new InvalidPathException(path.toString(), "Illegal char");
      }
      return wrap(path);
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
      return Set.of("basic", "dos", "owner");
    }

    @Override
    public FileSystemProvider provider() {
      return WindowsFiles.this;
    }

    @Override
    public void close() {}

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public boolean isReadOnly() {
      return false;
    }

    @Override
    public String getSeparator() {
      return "/";
    }

    @Override
    public Iterable<Path> getRootDirectories() {
      return List.of(getPath("/"));
    }

    @Override
    public Iterable<FileStore> getFileStores() {
      return inner.getFileStores();
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
      return path -> inner.getPathMatcher(pattern).matches(real(path));
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
      return inner.getUserPrincipalLookupService();
    }

    @Override
    public WatchService newWatchService() {
      throw new UnsupportedOperationException();
    }
  }
}
