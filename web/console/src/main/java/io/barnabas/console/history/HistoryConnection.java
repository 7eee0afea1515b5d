package io.barnabas.console.history;

import java.io.IOException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the history when it is first needed, and again after its server was away. Any thread. */
public final class HistoryConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HistoryConnection.class);

  private final HistoryAddress address;
  private @Nullable History history;
  private boolean isClosed;

  public HistoryConnection(HistoryAddress address) {
    this.address = address;
  }

  /** What is done with the history. */
  public interface Work<R> {
    R with(History history) throws SQLException;
  }

  /** Whether there may be something to read. */
  public boolean exists() {
    return address.exists();
  }

  /**
   * Does some work with it.
   *
   * @throws IOException with the database and the reason, if it can't be used
   */
  public <R> R ask(Work<R> work) throws IOException {
    try {
      return work.with(open());
    } catch (SQLException e) {
      throw new IOException(
          "the console's database " + address + " can't be used: " + e.getMessage(), e);
    }
  }

  private synchronized History open() throws SQLException {
    if (isClosed) {
      throw new SQLException("the console is shutting down");
    }
    if (history != null && !history.isAlive()) {
      disconnect();
    }
    if (history == null) {
      history = History.open(address);
    }
    return history;
  }

  private void disconnect() {
    try {
      if (history != null) {
        history.close();
      }
    } catch (SQLException e) {
      log.warn("The console's database did not close: {}", e.getMessage());
    }
    history = null;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    disconnect();
  }
}
