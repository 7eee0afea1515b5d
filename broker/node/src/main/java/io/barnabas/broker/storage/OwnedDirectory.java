package io.barnabas.broker.storage;

import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.folder.MetaProperties;
import io.barnabas.protocol.primitive.Uuid;
import java.nio.file.Path;

/**
 * A log directory that is this process's.
 *
 * @param owner what its file says of its node, cluster and id
 */
record OwnedDirectory(LogDirectory directory, MetaProperties owner) {
  Uuid id() {
    return owner.directoryId().orElseThrow();
  }

  Path path() {
    return directory.path();
  }
}
