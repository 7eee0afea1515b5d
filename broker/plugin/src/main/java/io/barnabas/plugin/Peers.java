package io.barnabas.plugin;

import io.barnabas.protocol.Principal;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Stores the client details that only plugins need: the listener, and the principal builder's
 * object, which may hold a token or groups. Entries are weakly keyed by the identity of each
 * login's {@link Principal}, so callers must pass that instance on and never copy it. Thread-safe.
 */
public final class Peers {
  private final Map<Key, Peer> peers = new ConcurrentHashMap<>();
  private final ReferenceQueue<Principal> collected = new ReferenceQueue<>();
  private final Supplier<ListenerPlugins> mainListener;

  private record Peer(KafkaPrincipal principal, ListenerPlugins listener) {}

  private static final class Key extends WeakReference<Principal> {
    private final int hash;

    Key(Principal principal, @Nullable ReferenceQueue<Principal> queue) {
      super(principal, queue);
      hash = System.identityHashCode(principal);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other || (other instanceof Key key && !refersTo(null) && refersTo(key.get()));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  /** {@code mainListener} is the listener reported for in-process clients. */
  Peers(Supplier<ListenerPlugins> mainListener) {
    this.mainListener = mainListener;
  }

  Principal add(KafkaPrincipal built, ListenerPlugins listener) {
    for (var gone = collected.poll(); gone != null; gone = collected.poll()) {
      peers.remove((Key) gone);
    }
    Principal principal =
        new Principal(built.getPrincipalType(), built.getName(), built.tokenAuthenticated());
    peers.put(new Key(principal, collected), new Peer(built, listener));
    return principal;
  }

  /** After a re-authentication, plugins see the new principal object in place of the first. */
  public void renew(Principal first, Principal again) {
    peers.replace(new Key(first, null), of(again));
  }

  boolean knows(Principal principal) {
    return peers.containsKey(new Key(principal, null));
  }

  private Peer of(Principal principal) {
    Peer known = peers.get(new Key(principal, null));
    return known != null ? known : new Peer(plain(principal), mainListener.get());
  }

  static KafkaPrincipal plain(Principal principal) {
    return new KafkaPrincipal(principal.type(), principal.name(), principal.isDelegate());
  }

  /** Returns Kafka's concrete RequestContext, because plugins cast the interface to that class. */
  RequestContext contextOf(Asker asker) {
    Peer peer = of(asker.requester().principal());
    return new RequestContext(
        new RequestHeader(
            ApiKeys.forId(asker.api().id()),
            asker.version(),
            asker.clientId(),
            asker.correlationId()),
        asker.requester().host() + ":" + asker.port(),
        asker.requester().address(),
        Optional.of(asker.port()),
        peer.principal(),
        new ListenerName(peer.listener().name()),
        peer.listener().protocol(),
        new ClientInformation(asker.software(), asker.softwareVersion()),
        false);
  }

  /**
   * Serializes a principal for an Envelope request, with its listener's principal builder
   * (KIP-590).
   */
  public CompletionStage<ByteBuffer> serialize(Principal principal, Executor back) {
    Peer peer = of(principal);
    return peer.listener().withBuilder(back, it -> ByteBuffer.wrap(it.serialize(peer.principal())));
  }

  /**
   * Deserializes an Envelope request's principal, with the principal builder of the listener that
   * received the envelope.
   */
  public CompletionStage<Principal> deserialize(ByteBuffer lent, Principal carrier, Executor back) {
    byte[] bytes = Utils.toArray(lent);
    ListenerPlugins listener = of(carrier).listener();
    return listener.withBuilder(back, it -> add(it.deserialize(bytes), listener));
  }
}
