package io.barnabas.broker.storage;

import java.nio.file.Path;

/**
 * A log directory that is missing, or could not be opened.
 *
 * @param cause for the operator
 */
record OfflineDirectory(Path path, String cause) {}
