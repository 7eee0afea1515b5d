package io.barnabas.console.web;

/**
 * Who asks, as far as the request tells.
 *
 * @param address the machine's
 * @param isHere whether the request comes from the machine that the console runs on
 * @param session what the console gave the browser at the login, empty for nothing
 * @param authorization the header by which programs log in, empty for none
 * @param isRelayed whether the request shows a proxy, or names the public host
 */
public record Visitor(
    String address, boolean isHere, String session, String authorization, boolean isRelayed) {}
