package io.barnabas.simulator.cluster;

import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.remotelog.catalog.ShardStore;
import io.barnabas.simulator.Simulation;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Patches the broker so that backup behaves as in a large cluster: restore points are slow to take
 * and save, and pieces and packs fill up. All checks must still pass.
 */
public final class LargeBackup implements Simulation {
  private static final String BACKUP = "io.barnabas.backup.";
  private static final int MB = 1 << 20;
  private static final int SHRUNK_MB = 800;

  private final Simulation changed;

  public LargeBackup() throws ReflectiveOperationException {
    changed = with();
  }

  static Simulation with(Change... fault) throws ReflectiveOperationException {
    Stream<Change> harmless =
        Stream.of(
            delaying("hold|note", 60),
            Change.atReturn(
                BACKUP + "PackWriter",
                "begin",
                code ->
                    delay(
                        code.aload(0)
                            .getfield(
                                ClassDesc.of(BACKUP + "PackWriter"),
                                "store",
                                type(ShardStore.class))
                            .invokevirtual(
                                type(ShardStore.class),
                                "shard",
                                MethodTypeDesc.of(type(Shard.class))),
                        800)),
            shrinking("io.barnabas.remotelog.LogBackup"),
            shrinking(BACKUP + "PackWriter"));
    return new PlantedFault(Stream.concat(harmless, Stream.of(fault)).toArray(Change[]::new))
        .simulation(BackupSimulation.class);
  }

  @Override
  public Outcome run(long seed) {
    return changed.run(seed);
  }

  private static Change delaying(String method, int maxMs) {
    return Change.atReturn(
        BACKUP + "RestorePointParticipant",
        method,
        code ->
            delay(
                code.aload(0)
                    .getfield(
                        ClassDesc.of(BACKUP + "RestorePointParticipant"),
                        "home",
                        type(Shard.class)),
                maxMs));
  }

  private static void delay(CodeBuilder code, int maxMs) {
    ClassDesc stage = type(CompletionStage.class);
    code.loadConstant(maxMs)
        .invokestatic(
            type(LargeBackup.class),
            "delayed",
            MethodTypeDesc.of(stage, stage, type(Shard.class), ConstantDescs.CD_int));
  }

  /** Called by the patched broker classes. */
  public static <T> CompletionStage<T> delayed(CompletionStage<T> stage, Shard shard, int maxMs) {
    return Stages.after(shard, Math.floorMod(shard.randomness().nextLong(), maxMs))
        .thenCompose(_ -> stage);
  }

  private static Change shrinking(String className) {
    return new Change(
        className,
        ".*",
        (code, element) -> {
          switch (element instanceof ConstantInstruction it ? it.constantValue() : "") {
            case Integer bytes when bytes % MB == 0 -> code.loadConstant(bytes / MB * SHRUNK_MB);
            case Long bytes when bytes % MB == 0 -> code.loadConstant(bytes / MB * SHRUNK_MB);
            default -> code.with(element);
          }
        });
  }

  private static ClassDesc type(Class<?> type) {
    return ClassDesc.of(type.getName());
  }
}
