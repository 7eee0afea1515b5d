package io.barnabas.protocol.mirror;

import java.util.List;

/**
 * What a link's coordinator knows.
 *
 * @param revision of the link that it worked with
 * @param syncedAtMs when a round last succeeded; -1 if none has
 * @param problem why the last round failed; empty if it did not
 * @param waitsFor what holds a cutover back
 */
public record LinkReport(
    String link,
    long revision,
    long syncedAtMs,
    String problem,
    List<String> notCopied,
    List<String> waitsFor) {}
