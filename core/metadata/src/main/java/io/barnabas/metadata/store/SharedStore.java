package io.barnabas.metadata.store;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Message;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Keeps the metadata of several nodes: one leads, and the others follow it over the network. */
public interface SharedStore extends MetadataStore {
  /**
   * The client id of connections that are meant for a node's controller. It tells them from all
   * others where controllers have no listener of their own.
   */
  String CLIENT_ID = "to-controller";

  /** Where the active controller listens, if there is one and it is not this node. */
  Optional<InetSocketAddress> leader();

  /** The node id of the active controller, -1 where none is known. */
  default int leaderId() {
    return -1;
  }

  /** Has something done whenever {@link #leader} may have changed. */
  void onOtherLeader(Runnable action);

  /**
   * Answers a request of another node's store.
   *
   * @param version that of the request and of the answer
   */
  CompletionStage<Message> answer(ApiKey api, Message request, short version);

  /** Whether this node's copy has failed or hangs, so that it learns of no change. */
  default boolean isDeaf() {
    return false;
  }

  /** Gives up leadership, if this node has it and others can take over. Needs no disk. */
  default void resign() {}

  /**
   * Called when {@link #leader} is unknown or does not respond. A store that can't follow elections
   * now, because of its disk, then asks the other nodes.
   */
  default void lookForLeader() {}
}
