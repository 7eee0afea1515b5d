package io.barnabas.simulator.cluster;

import io.barnabas.environment.ObjectStore;
import io.barnabas.log.partition.PartitionLog;
import io.barnabas.remotelog.TieredLog;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.replication.WholeLog;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Recreates published bugs of other systems' tiered storage. The patched broker classes call this
 * class's public methods.
 */
public final class TieringBugs {
  private static final String REMOTE = "io.barnabas.remotelog.";
  private static final Map<TieredLog, Long> FIRST_ENDS = new WeakHashMap<>();

  private TieringBugs() {}

  record Bug(String name, String symptom, Change change) {
    @Override
    public String toString() {
      return name;
    }
  }

  static List<Bug> ofRetention() {
    return List.of(
        new Bug(
            "KAFKA-17062: each upload counts twice",
            "without a reason",
            Change.atReturn(REMOTE + "catalog.Extent", "sizeOf", code -> code.dup2().ladd())),
        new Bug(
            "KAFKA-20732: uploaded local segments count too",
            "without a reason",
            Change.insteadOfCall(
                REMOTE + "RemoteRetention", "bytesBeyond", "filter", CodeBuilder::pop)),
        new Bug(
            "KAFKA-16511: expired objects stay",
            "leaks",
            redirect("catalog.RemotePartition", "deleteExpired", "expiredNumber", "allButTheLast")),
        new Bug(
            "KAFKA-17020: local files stay once two leaders have uploaded",
            "keeps uploaded",
            redirect("RemoteTask", "offload", "commonEnd", "endOfFirstEpoch")),
        new Bug(
            "KAFKA-16146: a restart forgets the log start",
            "deleted records again|stale start",
            Change.insteadOfCall(
                REMOTE + "catalog.RemoteCheckpoint",
                "read",
                "getLong",
                code -> code.pop().lconst_0())),
        new Bug(
            "KAFKA-15351: an election forgets the log start",
            "deleted records again|stale start",
            Change.atStart(
                REMOTE + "TieredLog",
                "close",
                code ->
                    code.aload(0)
                        .lconst_0()
                        .putfield(type("TieredLog"), "startOffset", ConstantDescs.CD_long))),
        new Bug(
            "KAFKA-15352: objects go before the log start moves",
            "in the bucket has lost",
            Change.atStart(
                REMOTE + "catalog.RemotePartition",
                "commit",
                code ->
                    code.aload(0)
                        .aload(1)
                        .invokevirtual(
                            type("catalog.RemotePartition"),
                            "deleteExpired",
                            stageOf(type("catalog.Catalog")))
                        .pop())),
        new Bug(
            "rabbitmq-stream-s3 225: a segment goes before its upload",
            "without a reason|is cut|CORRUPT_MESSAGE",
            Change.insteadOfCall(
                REMOTE + "RemoteTask",
                "offload",
                "commonEnd",
                code -> code.pop2().pop2().loadConstant(Long.MAX_VALUE))));
  }

  static List<Bug> ofUploads() {
    return List.of(
        new Bug(
            "KAFKA-16890: a leader uploads its whole segment",
            "overlap",
            Change.atStart(
                REMOTE + "SegmentUpload",
                "<init>",
                code -> call(code.aload(1).lload(3), "segmentBase").lstore(3))),
        new Bug(
            "Redpanda 8959: after a restart, uploads wait for an append",
            "are stuck",
            Change.atReturn(
                REMOTE + "CatalogWriter",
                "uploadStart",
                code ->
                    call(
                        code.aload(0).getfield(type("CatalogWriter"), "log", type("TieredLog")),
                        "neverIfIdle"))),
        new Bug(
            "Redpanda 8945: no upload once all objects have expired",
            "are stuck",
            redirect("CatalogWriter", "uploadStart", "endOffset", "neverIfExpired")),
        new Bug(
            "Redpanda 26052: no upload from within a segment",
            "are stuck",
            redirect("CatalogWriter", "uploadStart", "logStartOffset", "neverIfWithin")));
  }

  static List<Bug> ofReads() {
    return List.of(
        new Bug(
            "KAFKA-16780: one read downloads the later segments' indexes",
            "One batch costs",
            Change.insteadOfCall(
                REMOTE + "RemoteReader",
                ".*read.*",
                "aheadAt",
                code -> code.pop2().pop().loadConstant(32))),
        new Bug(
            "Redpanda 14402: epochs come from the local log",
            "wrong end of epoch",
            Change.insteadOfCall(
                WholeLog.class.getName(),
                "epochsSince",
                "hasLocally",
                code -> code.pop2().iconst_1())),
        new Bug(
            "AutoMQ 3177: opening a log needs the store",
            "without the store",
            Change.atReturn(
                REMOTE + "TieredLog",
                "open",
                code ->
                    call(
                        code.aload(1)
                            .invokevirtual(
                                type("RemoteShard"),
                                "store",
                                MethodTypeDesc.of(type("catalog.ShardStore"))),
                        "afterListing"))));
  }

  public static long allButTheLast(Catalog catalog) {
    return catalog.expiredNumber() - 1;
  }

  public static long endOfFirstEpoch(TieredLog log, Catalog catalog, long end) {
    return catalog.epochs().size() > 1
        ? catalog.epochs().get(1).startOffset()
        : catalog.endOffset();
  }

  public static long segmentBase(TieredLog log, long offset) {
    return Math.max(
        log.local().logStartOffset(), log.local().segments().floor(offset).baseOffset());
  }

  public static long neverIfIdle(long offset, TieredLog log) {
    return FIRST_ENDS.computeIfAbsent(log, _ -> log.local().logEndOffset())
            == log.local().logEndOffset()
        ? Long.MAX_VALUE
        : offset;
  }

  public static long neverIfExpired(Catalog catalog) {
    return catalog.extents().isEmpty() && catalog.expiredNumber() > 0
        ? Long.MAX_VALUE
        : catalog.endOffset();
  }

  public static long neverIfWithin(PartitionLog log) {
    return log.logStartOffset() > log.segments().first().baseOffset()
        ? Long.MAX_VALUE
        : log.logStartOffset();
  }

  public static CompletionStage<?> afterListing(CompletionStage<?> opened, ObjectStore store) {
    return store.list("topics/", "", 1).thenCompose(_ -> opened);
  }

  /** The replacement gets the call's receiver as its first argument. */
  private static Change redirect(
      String className, String methodName, String called, String replacement) {
    return Change.insteadOfCall(
        REMOTE + className, methodName, called, code -> call(code, replacement));
  }

  private static CodeBuilder call(CodeBuilder code, String name) {
    Method method =
        Stream.of(TieringBugs.class.getMethods())
            .filter(it -> it.getName().equals(name))
            .findFirst()
            .orElseThrow();
    return code.invokestatic(
        ClassDesc.of(TieringBugs.class.getName()),
        name,
        MethodType.methodType(method.getReturnType(), method.getParameterTypes())
            .describeConstable()
            .orElseThrow());
  }

  private static MethodTypeDesc stageOf(ClassDesc parameter) {
    return MethodTypeDesc.of(ClassDesc.of(CompletionStage.class.getName()), parameter);
  }

  private static ClassDesc type(String name) {
    return ClassDesc.of(REMOTE + name);
  }
}
