package io.barnabas.conformance.release;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Scans bytecode for completion stages whose failure could go unnoticed. */
final class HiddenFailures {
  static final String DISCARDED = "discards a stage: end it with Stages.whenDone or its like";
  static final String UNCHECKED = "handles failures unchecked: use Stages.recovery or outcome";

  private static final Set<String> STAGES = Set.of("CompletionStage", "CompletableFuture");

  /** Methods that return the stage they are called on. */
  private static final Set<String> FLUENT = Set.of("orTimeout", "completeOnTimeout");

  private HiddenFailures() {}

  /** Returns one line per finding. */
  static List<String> in(ClassModel type) {
    List<String> found = new ArrayList<>();
    type.methods().stream()
        .flatMap(method -> method.code().stream())
        .forEach(code -> scan(type.thisClass().asInternalName(), code, found));
    return found;
  }

  private static void scan(String type, CodeModel code, List<String> found) {
    List<Instruction> steps = new ArrayList<>();
    List<Integer> lines = new ArrayList<>();
    int line = 0;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        line = number.line();
      } else if (element instanceof Instruction step && step.opcode() != Opcode.CHECKCAST) {
        steps.add(step);
        lines.add(line);
      }
    }
    for (int i = 0; i < steps.size(); i++) {
      if (isDiscarded(steps, i) || isDiscardingReference(steps.get(i))) {
        found.add("%s:%d %s".formatted(type, lines.get(i), DISCARDED));
      }
      if (isHandler(steps.get(i)) && !isCheckedHandler(steps, i)) {
        found.add("%s:%d %s".formatted(type, lines.get(i), UNCHECKED));
      }
    }
  }

  private static boolean isDiscarded(List<Instruction> steps, int at) {
    if (!(steps.get(at) instanceof InvokeInstruction call)
        || !isStage(call.typeSymbol().returnType())
        || FLUENT.contains(call.name().stringValue())) {
      return false;
    }
    return steps.get(at + 1).opcode() == Opcode.POP
        || (steps.get(at + 1) instanceof StoreInstruction store
            && !isRead(store.slot(), steps, at + 2));
  }

  /**
   * Whether the local variable is read before the next store to it. This heuristic finds most
   * variables that are read at all.
   */
  private static boolean isRead(int slot, List<Instruction> steps, int from) {
    boolean hasJumped = false;
    for (Instruction step : steps.subList(from, steps.size())) {
      hasJumped |= step.opcode() == Opcode.GOTO;
      if (step instanceof LoadInstruction load && load.slot() == slot) {
        return true;
      }
      if (step instanceof StoreInstruction store && store.slot() == slot && !hasJumped) {
        return false;
      }
    }
    return false;
  }

  /**
   * Detects a method reference whose returned stage is discarded, such as {@code
   * logs.forEach(directory::delete)}.
   */
  private static boolean isDiscardingReference(Instruction step) {
    return step instanceof InvokeDynamicInstruction lambda
        && lambda.bootstrapArgs().size() >= 3
        && lambda.bootstrapArgs().get(0) instanceof MethodTypeDesc promised
        && lambda.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target
        && promised.returnType().equals(ConstantDescs.CD_void)
        && isStage(target.invocationType().returnType());
  }

  private static boolean isHandler(Instruction step) {
    return step instanceof InvokeInstruction call
        && isStage(call.owner().asSymbol())
        && call.name().stringValue().matches("(handle|exceptionally).*");
  }

  /**
   * Whether the handler comes from {@code Stages}, or from {@code Failure}, which wraps {@code
   * Stages.recovery}. The handler is the last argument, or precedes the executor.
   */
  private static boolean isCheckedHandler(List<Instruction> steps, int at) {
    boolean hasExecutor = ((InvokeInstruction) steps.get(at)).typeSymbol().parameterCount() == 2;
    return steps.subList(Math.max(0, at - (hasExecutor ? 4 : 1)), at).stream()
        .anyMatch(
            step ->
                step instanceof InvokeInstruction call
                    && call.owner()
                        .asInternalName()
                        .matches(".*/(environment/Stages|partition/Failure)"));
  }

  private static boolean isStage(ClassDesc type) {
    return STAGES.contains(type.displayName());
  }
}
