package io.barnabas.config;

import java.util.Optional;

/**
 * Where the web console listens.
 *
 * @param port 0 for any free one
 * @param isPortSet whether somebody chose the port, rather than leaving it to the default
 * @param historyUrl of a database for what it keeps, empty for a file
 * @param tlsListener whose certificate it shows, empty for plain HTTP
 */
public record ConsoleAddress(
    String host, int port, boolean isPortSet, String historyUrl, Optional<String> tlsListener) {}
