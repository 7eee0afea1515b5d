package io.barnabas.metadata.config;

import java.util.List;

/**
 * The settings of server.log and audit.log.
 *
 * @param levels each a level for the root logger, or {@code logger=level}
 * @param maxFiles how many rolled files of each are kept; 0 for no files at all
 */
public record LoggingConfig(List<String> levels, boolean isJson, long maxFileBytes, int maxFiles) {}
