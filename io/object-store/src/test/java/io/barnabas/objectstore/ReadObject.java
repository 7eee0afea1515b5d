package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A tool that prints the object {@code a}, or why it cannot. Its arguments are settings. With
 * {@code -Dinteractive=true} it reads the object once for each line of its input.
 */
final class ReadObject {
  static final String END = "end of read";

  private ReadObject() {}

  public static void main(String[] arguments) {
    Map<String, String> settings =
        Stream.of(arguments)
            .map(it -> it.split("=", 2))
            .collect(Collectors.toMap(it -> it[0], it -> it[1]));
    BrokerConfig config = BrokerConfig.parse(settings, HostDefaults.of(1, "unused"));
    try (ObjectStore store = ObjectStores.open(config).orElseThrow()) {
      System.out.println("opened");
      if (Boolean.getBoolean("interactive")) {
        while (IO.readln() != null) {
          print(store);
          System.out.println(END);
        }
      } else {
        print(store);
      }
    }
  }

  private static void print(ObjectStore store) {
    try {
      System.out.println(UTF_8.decode(store.get("a", 999).toCompletableFuture().join()));
    } catch (CompletionException e) {
      System.out.println(((ObjectStoreException) e.getCause()).reason() + " " + e.getMessage());
    }
  }
}
