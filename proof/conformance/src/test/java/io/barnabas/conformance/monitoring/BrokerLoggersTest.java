package io.barnabas.conformance.monitoring;

import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.APPEND;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.DELETE;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SET;
import static org.apache.kafka.clients.admin.AlterConfigOp.OpType.SUBTRACT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Log levels through the official admin client. */
class BrokerLoggersTest {
  private static final ConfigResource LOGGERS =
      new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1");

  @Test
  void levelsAreDescribedChangedAndValidatedAsInKafka(@TempDir Path folder) throws Exception {
    try (BrokerProcess broker = BrokerProcess.start(BrokerSettings.in(folder));
        Operator operator = new Operator(broker)) {
      Admin admin = operator.admin();
      ConfigEntry root = describe(admin, "root");
      assertThat(root.source()).isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_BROKER_LOGGER_CONFIG);
      assertThat(root.isReadOnly()).isFalse();

      alter(admin, true, change("root", "TRACE", SET));
      assertThat(describe(admin, "root")).isEqualTo(root);
      alter(admin, false, change("root", "WARN", SET));
      assertThat(describe(admin, "root").value()).isEqualTo("WARN");

      assertRefused(
          admin,
          InvalidConfigurationException.class,
          change("root", "DEBUG", SET),
          change("no.such.logger", "INFO", SET));
      assertRefused(admin, InvalidConfigurationException.class, change("root", "debug", SET));
      assertRefused(admin, InvalidConfigurationException.class, change("root", "OFF", SET));
      assertRefused(admin, InvalidRequestException.class, change("root", null, SET));
      assertRefused(admin, InvalidRequestException.class, change("root", "", DELETE));
      assertRefused(admin, InvalidRequestException.class, change("root", "INFO", APPEND));
      assertRefused(admin, InvalidRequestException.class, change("root", "INFO", SUBTRACT));
      assertRefused(
          admin,
          InvalidRequestException.class,
          change("root", "INFO", SET),
          change("root", "ERROR", SET));
      assertThat(describe(admin, "root").value()).isEqualTo("WARN");
    }
  }

  private static AlterConfigOp change(
      String logger, @Nullable String level, AlterConfigOp.OpType operation) {
    return new AlterConfigOp(new ConfigEntry(logger, level), operation);
  }

  private static ConfigEntry describe(Admin admin, String logger) throws Exception {
    return Objects.requireNonNull(admin.describeConfigs(List.of(LOGGERS)).all().get().get(LOGGERS))
        .get(logger);
  }

  private static void alter(Admin admin, boolean validateOnly, AlterConfigOp... changes)
      throws Exception {
    admin
        .incrementalAlterConfigs(
            Map.of(LOGGERS, List.of(changes)), new AlterConfigsOptions().validateOnly(validateOnly))
        .all()
        .get();
  }

  private static void assertRefused(
      Admin admin, Class<? extends Throwable> error, AlterConfigOp... changes) {
    assertThatThrownBy(() -> alter(admin, false, changes))
        .as(List.of(changes).toString())
        .hasCauseInstanceOf(error);
  }
}
