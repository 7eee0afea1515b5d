package io.barnabas.console.post;

/**
 * Says that an alert fired, or was resolved.
 *
 * @param name of the alert
 * @param isSilent whether it is only kept, and not posted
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
