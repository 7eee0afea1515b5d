package io.barnabas.mirror;

import io.barnabas.broker.cluster.NodeServices;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.mirror.LinkReport;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates all links while this broker has the lowest id in service. It is safe if two brokers
 * do so at once, because the controller checks each transition. Confined to the home shard.
 */
public final class LinkCoordinators {
  private final NodeServices node;
  private final int nodeId;
  private final MirrorContext context;
  private final Map<String, LinkCoordinator> links = new TreeMap<>();
  private volatile List<LinkCoordinator> published = List.of();
  private @Nullable Destination destination;
  private boolean isClosed;

  public LinkCoordinators(MirrorContext context) {
    this.context = context;
    this.node = context.node();
    this.nodeId = context.config().nodeId();
  }

  /** To be called when the broker is in service. */
  public void start() {
    node.controller().addListener((before, after, _) -> onImage(before, after));
    follow(node.controller().image());
  }

  /** May be called from any thread. */
  public List<LinkReport> reports() {
    return published.stream().flatMap(it -> it.report().stream()).toList();
  }

  public void close() {
    isClosed = true;
    follow(node.controller().image());
  }

  @SuppressWarnings("ReferenceEquality") // images share unchanged parts
  private void onImage(ClusterImage before, ClusterImage after) {
    if (destination != null) {
      destination.onImage(before, after);
    }
    if (before.state() != after.state()
        || before.brokers() != after.brokers()
        || before.topics().partitionCount() != after.topics().partitionCount()) {
      follow(after);
    }
  }

  private void follow(ClusterImage image) {
    if (links.isEmpty() && image.state().isEmpty()) {
      return;
    }
    List<MirrorLink> wanted =
        !isClosed && image.isFirstInService(nodeId) ? MirrorLink.all(image) : List.of();
    for (LinkCoordinator running : published) {
      if (wanted.stream().noneMatch(running::serves)) {
        links.values().remove(running);
        running.close();
      }
    }
    for (MirrorLink link : wanted) {
      Destination local =
          Objects.requireNonNullElseGet(destination, () -> new Destination(context));
      destination = local;
      links
          .computeIfAbsent(
              link.name(),
              _ -> new LinkCoordinator(link, context.hosted().connect(node.home(), link), local))
          .wake();
    }
    published = List.copyOf(links.values());
    if (links.isEmpty() && destination != null) {
      destination.close();
      destination = null;
    }
  }
}
