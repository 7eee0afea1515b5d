package io.barnabas.protocol.mirror;

import java.util.List;
import java.util.Map;

/**
 * A link, without its secrets.
 *
 * @param revision rises with each change of its settings
 * @param settings with defaults; secrets are {@link LinkSettings#HIDDEN}
 * @param ignoredSettings client settings that were given, and mean nothing to a link
 * @param sourceClusterId empty before the first contact
 * @param deletedTopics were deleted here, and are not mirrored until they are started again
 */
public record LinkDescription(
    String name,
    long revision,
    Map<String, String> settings,
    List<String> ignoredSettings,
    String sourceClusterId,
    List<String> deletedTopics) {}
