package io.barnabas.console.cluster;

import io.barnabas.client.admin.LogDir;
import io.barnabas.client.metadata.Node;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A whole cluster at one moment.
 *
 * @param controllerId -1 if unknown
 * @param logDirs by broker; brokers that can't be reached are left out
 */
public record ClusterState(
    @Nullable String clusterId,
    int controllerId,
    Collection<Node> brokers,
    SortedMap<String, TopicState> topics,
    Map<Integer, List<LogDir>> logDirs) {}
