package io.barnabas.console.post;

/**
 * A notification that an alert fired or was resolved.
 *
 * @param name the alert's name
 * @param isSilent whether the notice is only recorded, and not posted
 */
public record Notice(
    String name,
    String kind,
    String about,
    boolean isResolved,
    long atMs,
    String text,
    String chineseText,
    boolean isSilent) {}
