package io.barnabas.simulator.cluster;

import io.barnabas.environment.Volume;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A snapshot of the files under a folder. */
record DiskCopy(Path folder, Map<Path, byte[]> files) {
  static DiskCopy of(SimulatedVolume volume, Path folder) {
    Map<Path, byte[]> files = new TreeMap<>();
    try {
      for (Path file : volume.fileSizes().keySet()) {
        if (file.startsWith(folder)) {
          files.put(file, volume.content(file));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new DiskCopy(folder, files);
  }

  /** Durably replaces the folder's contents. No process may be running on the volume. */
  void restoreTo(SimulatedVolume volume) {
    volume.restart();
    try {
      volume.createDirectories(folder);
      for (Volume.Entry entry : volume.list(folder)) {
        if (entry.isFolder()) {
          volume.deleteRecursively(folder.resolve(entry.name()));
        } else {
          volume.delete(folder.resolve(entry.name()));
        }
      }
      for (Map.Entry<Path, byte[]> file : files.entrySet()) {
        Path parent = Objects.requireNonNull(file.getKey().getParent());
        volume.createDirectories(parent);
        volume.replace(file.getKey(), ByteBuffer.wrap(file.getValue()));
        for (Path up = parent; up != null && up.startsWith(volume.root()); up = up.getParent()) {
          volume.syncDirectory(up);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
