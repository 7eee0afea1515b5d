package io.barnabas.console.history;

import java.io.IOException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to the history database on first use, and reconnects after an outage. Thread-safe. */
public final class HistoryConnection implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(HistoryConnection.class);

  private final HistoryAddress address;
  private @Nullable History history;
  private boolean isClosed;

  public HistoryConnection(HistoryAddress address) {
    this.address = address;
  }

  /** An operation on the history database. */
  public interface Work<R> {
    R with(History history) throws SQLException;
  }

  /** Whether the database may exist, and so may have data to read. */
  public boolean exists() {
    return address.exists();
  }

  /**
   * Runs an operation on the database.
   *
   * @throws IOException if the database can't be used; the message names the database and the cause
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
