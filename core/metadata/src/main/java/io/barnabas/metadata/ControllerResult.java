package io.barnabas.metadata;

import io.barnabas.protocol.Message;
import java.util.List;

/**
 * Holds the result of a command; nothing has happened yet.
 *
 * @param records to be committed together
 * @param response to be given when they are
 */
public record ControllerResult<R>(List<Message> records, R response) {}
