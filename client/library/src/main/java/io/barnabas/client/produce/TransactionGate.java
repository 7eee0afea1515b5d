package io.barnabas.client.produce;

import io.barnabas.client.ClientException;
import java.util.function.Supplier;

/** Keeps each send wholly inside one transaction, whichever threads send and commit. */
final class TransactionGate {
  private enum State {
    NONE,
    OPEN,
    ENDING
  }

  private final java.util.function.Consumer<ClientException> onFailure;
  private State state = State.NONE;
  private int sending;

  /**
   * @param onFailure keeps the transaction from committing
   */
  TransactionGate(java.util.function.Consumer<ClientException> onFailure) {
    this.onFailure = onFailure;
  }

  synchronized boolean hasTransaction() {
    return state != State.NONE;
  }

  synchronized void open() {
    state = State.OPEN;
  }

  /** Runs a send as part of the transaction, which fails if the send does. */
  <R> R admit(Supplier<R> send) {
    enter();
    try {
      return send.get();
    } catch (RuntimeException | Error e) {
      onFailure.accept(ClientException.of(e));
      throw e;
    } finally {
      exit();
    }
  }

  private synchronized void enter() {
    if (state == State.NONE) {
      throw new ClientException(
          ClientException.Kind.ILLEGAL_STATE,
          "no transaction is open: with a transactional.id, call beginTransaction before send");
    }
    if (state == State.ENDING) {
      ClientException late =
          new ClientException(
              ClientException.Kind.ILLEGAL_STATE,
              "the transaction is ending, and takes no more records");
      onFailure.accept(late);
      throw late;
    }
    sending++;
  }

  private synchronized void exit() {
    if (--sending == 0) {
      notifyAll();
    }
  }

  synchronized void fail(ClientException reason) {
    if (state != State.NONE) {
      onFailure.accept(reason);
    }
  }

  /** Admits no more sends, and waits for those that have begun. */
  synchronized void drain() {
    state = state == State.NONE ? state : State.ENDING;
    try {
      while (sending > 0) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ClientException("interrupted", e);
    }
  }

  synchronized void ended() {
    state = State.NONE;
  }
}
