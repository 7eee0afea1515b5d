package io.barnabas.protocol.mirror;

import java.util.List;
import java.util.Map;

/**
 * A link's description, without its secrets.
 *
 * @param revision increases with each change of the settings
 * @param settings the settings including defaults, with secrets shown as {@link
 *     LinkSettings#HIDDEN}
 * @param ignoredSettings client settings that were given but have no effect on a link
 * @param sourceClusterId empty before the first contact
 * @param deletedTopics topics deleted in this cluster, which are not mirrored until they are
 *     started again
 */
public record LinkDescription(
    String name,
    long revision,
    Map<String, String> settings,
    List<String> ignoredSettings,
    String sourceClusterId,
    List<String> deletedTopics) {}
