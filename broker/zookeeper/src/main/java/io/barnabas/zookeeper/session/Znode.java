package io.barnabas.zookeeper.session;

/**
 * Holds what was read of a znode.
 *
 * @param text empty where it has no data
 * @param version how often it was set since it was made
 * @param owner the session with which it ends; 0 where it stays
 */
public record Znode(String text, int version, long owner) {}
