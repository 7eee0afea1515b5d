package io.barnabas.cli.consumer;

import io.barnabas.cli.ClientSettings;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the options that say how records are printed. */
final class FormatOptions {
  @Option(
      names = "--formatter",
      paramLabel = "CLASS",
      description =
          "As org.apache.kafka.tools.consumer.OffsetsMessageFormatter, or one in CLASSPATH.")
  private String formatter = "DefaultMessageFormatter";

  @Option(
      names = {"--formatter-property", "--property"},
      paramLabel = "NAME=VALUE",
      description = {
        "What is printed of a record. May be repeated. With their defaults:",
        "print.value=true, print.key=false, print.headers=false,",
        "print.timestamp=false, print.partition=false, print.offset=false,",
        "print.epoch=false, key.separator=\\t, line.separator=\\n,",
        "headers.separator=, null.literal=null and key.deserializer,",
        "value.deserializer, headers.deserializer, which have none."
      })
  private List<String> properties = new ArrayList<>();

  @Option(
      names = "--formatter-config",
      paramLabel = "FILE",
      description = "A properties file with the same.")
  private @Nullable Path file;

  @Option(
      names = "--key-deserializer",
      paramLabel = "CLASS",
      description =
          "As LongDeserializer, or one in CLASSPATH. The default prints keys as they are.")
  private @Nullable String keyDeserializer;

  @Option(
      names = "--value-deserializer",
      paramLabel = "CLASS",
      description = "The same for values.")
  private @Nullable String valueDeserializer;

  MessageFormatter formatter(PrintStream out, PrintStream err) {
    Map<String, String> chosen = ClientSettings.untrimmed(file, properties);
    ClientSettings.putIfGiven(chosen, "key.deserializer", keyDeserializer);
    ClientSettings.putIfGiven(chosen, "value.deserializer", valueDeserializer);
    ClientSettings.warnOfMisspelt(chosen.keySet(), FormatConfig.propertyNames(), err);
    return MessageFormatter.of(formatter, FormatConfig.from(chosen), out);
  }
}
