package io.barnabas.cli.front;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.cluster.ClusterCommand;
import io.barnabas.cli.container.InstalledImage;
import io.barnabas.cli.container.PodCommand;
import io.barnabas.cli.container.ReplacePodsCommand;
import io.barnabas.cli.demo.DemoCommand;
import io.barnabas.cli.doctor.DoctorCommand;
import io.barnabas.cli.metadata.BackupCommand;
import io.barnabas.cli.metadata.MetadataCommand;
import io.barnabas.cli.metadata.RestoreCommand;
import io.barnabas.cli.provision.ProvisionCommand;
import io.barnabas.cli.secure.SecureCommand;
import io.barnabas.cli.ship.ShipCommand;
import io.barnabas.cli.trial.TrialCommand;
import io.barnabas.cli.verify.VerifyCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command behind bin/barnabas. */
@Command(
    name = "barnabas",
    description =
        "What Barnabas can do besides what Kafka's tools do. Each subcommand has a --help of its"
            + " own.",
    footer = {
      "",
      "Examples:",
      "  barnabas cluster try",
      "  barnabas doctor --bootstrap-server localhost:9092",
      "  barnabas secure kafka.example.org",
      "  barnabas ship --file /var/log/app.log --topic logs",
      "  barnabas import-kafka --check /var/lib/kafka/data"
    })
public final class BarnabasCommand implements Callable<Integer> {
  private BarnabasCommand() {}

  /** The command with its subcommands. */
  public static CommandLine create(Console console) {
    return new CommandLine(new BarnabasCommand())
        .addSubcommand(new BackupCommand(console))
        .addSubcommand(ClusterCommand.create(console))
        .addSubcommand(new DemoCommand(console))
        .addSubcommand(new DoctorCommand(console))
        .addSubcommand(new DumpCommand(console))
        .addSubcommand(new ImportKafkaCommand(console))
        .addSubcommand(MetadataCommand.create(console))
        .addSubcommand(new PasswordCommand(console))
        .addSubcommand(new PodCommand(console))
        .addSubcommand(new ReplacePodsCommand(console))
        .addSubcommand(new ReportCommand(console))
        .addSubcommand(new RestoreCommand(console))
        .addSubcommand(new RollbackCommand(console))
        .addSubcommand(new ProvisionCommand(console))
        .addSubcommand(new SecureCommand(console, InstalledImage.find()))
        .addSubcommand(new ShipCommand(console))
        .addSubcommand(new TrialCommand(console))
        .addSubcommand(new VerifyCommand(console));
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(BarnabasCommand::create, arguments);
  }

  @Override
  public Integer call() {
    throw new UsageException(
        "say what to do: backup, cluster, demo, doctor, dump, import-kafka, metadata, password, provision, report, restore, rollback, secure, ship, trial or verify");
  }
}
