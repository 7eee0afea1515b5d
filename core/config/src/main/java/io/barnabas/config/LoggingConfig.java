package io.barnabas.config;

import java.util.List;

/**
 * The settings of server.log and audit.log.
 *
 * @param levels entries that are either a root level or {@code logger=level}
 * @param maxFiles how many rolled files to keep per log; 0 disables log files
 */
public record LoggingConfig(List<String> levels, boolean isJson, long maxFileBytes, int maxFiles) {}
