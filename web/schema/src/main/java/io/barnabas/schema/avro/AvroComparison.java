package io.barnabas.schema.avro;

import static java.util.stream.Collectors.joining;

import io.barnabas.schema.limit.Budget;
import io.barnabas.schema.limit.Limits;
import io.barnabas.schema.limit.Reasons;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;

/**
 * Checks compatibility by Avro's schema resolution rules, using the Avro library only for primitive
 * types. For complex types, the library recurses without a limit, repeats an error for every path
 * to it, and accepts union branches that no reader would choose.
 */
public final class AvroComparison {
  private static final int STEPS_PER_PAIR = 25;

  /** Compares by identity, as {@link Schema#equals} walks both schemas. */
  private record Pair(Schema reader, Schema writer, String path) {
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(Object other) {
      return other instanceof Pair pair && reader == pair.reader && writer == pair.writer;
    }

    @Override
    public int hashCode() {
      return 31 * System.identityHashCode(reader) + System.identityHashCode(writer);
    }
  }

  private final Budget budget = new Budget(5_000_000, 0);
  private final Reasons reasons = new Reasons();
  private final Set<Pair> seen = new HashSet<>();
  private final Queue<Pair> open = new ArrayDeque<>();
  private final IdentityHashMap<Schema, Map<String, Schema>> branches = new IdentityHashMap<>();

  private AvroComparison() {}

  public static List<String> whyCannotRead(Schema reader, Schema writer) {
    AvroComparison comparison = new AvroComparison();
    try {
      comparison.expect(
          reader, writer, reader.getType() == Schema.Type.RECORD ? reader.getName() : "(root)");
      while (!comparison.open.isEmpty() && !comparison.reasons.isFull()) {
        Pair pair = comparison.open.remove();
        comparison.compare(pair.reader(), pair.writer(), pair.path());
      }
    } catch (Budget.Exceeded e) {
      comparison.reasons.gaveUp(e);
    }
    return comparison.reasons.list();
  }

  private void expect(Schema reader, Schema writer, String path) {
    budget.spend(STEPS_PER_PAIR);
    Pair pair = new Pair(reader, writer, Limits.abbreviate(path, 160));
    if (seen.add(pair)) {
      open.add(pair);
    }
  }

  private void compare(Schema reader, Schema writer, String path) {
    if (writer.isUnion()) {
      writer.getTypes().forEach(branch -> expect(reader, branch, path));
    } else if (reader.isUnion()) {
      branch(reader, writer)
          .ifPresentOrElse(
              branch -> expect(branch, writer, path), () -> mismatch(reader, writer, path));
    } else if (changesMeaning(reader, writer)) {
      reasons.add(
          path,
          "the reader's %s would take the writer's %s for another value. Add a new field instead (TYPE_MISMATCH)"
              .formatted(meaning(reader), meaning(writer)));
    } else if (reader.getType() != writer.getType()) {
      if (!libraryAccepts(reader, writer)) {
        mismatch(reader, writer, path);
      }
    } else if (isNamed(reader)
        && !isKnownAs(reader, writer)
        && !reader.getName().equals(writer.getName())) {
      reasons.add(
          path,
          "the reader's %s has neither the name nor an alias of the writer's %s (NAME_MISMATCH)"
              .formatted(describe(reader), describe(writer)));
    } else {
      compareAlike(reader, writer, path);
    }
  }

  /**
   * Avro resolves only the underlying types, so another scale or unit would silently change every
   * value. Adding or removing a logical type changes none, unless a decimal is taken for text.
   */
  private static boolean changesMeaning(Schema reader, Schema writer) {
    if (reader.getLogicalType() != null && writer.getLogicalType() != null) {
      return !meaning(reader).equals(meaning(writer));
    }
    return Stream.of(reader, writer).anyMatch(it -> it.getType() == Schema.Type.STRING)
        && Stream.of(reader, writer)
            .anyMatch(it -> meaning(it).contains("decimal") && isPrimitive(it));
  }

  private static String meaning(Schema type) {
    return switch (type.getLogicalType()) {
      case null -> describe(type);
      case LogicalTypes.Decimal decimal -> "decimal of scale " + decimal.getScale();
      case LogicalType other -> other.getName();
    };
  }

  private void compareAlike(Schema reader, Schema writer, String path) {
    switch (reader.getType()) {
      case RECORD -> compareFields(reader, writer, path);
      case ARRAY -> expect(reader.getElementType(), writer.getElementType(), path + "[]");
      case MAP -> expect(reader.getValueType(), writer.getValueType(), path + "{}");
      case ENUM -> compareSymbols(reader, writer, path);
      default -> {
        for (var found :
            SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                .getResult()
                .getIncompatibilities()) {
          reasons.add(path, found.getMessage() + " (" + found.getType() + ")");
        }
      }
    }
  }

  private void compareSymbols(Schema reader, Schema writer, String path) {
    budget.spend(writer.getEnumSymbols().size());
    List<String> missing =
        writer.getEnumSymbols().stream().filter(symbol -> !reader.hasEnumSymbol(symbol)).toList();
    if (!missing.isEmpty() && reader.getEnumDefault() == null) {
      reasons.add(
          path,
          "the reader's %s has no default, and lacks the symbols %s (MISSING_ENUM_SYMBOLS)"
              .formatted(describe(reader), missing));
    }
  }

  /**
   * A reader's alias renames the writer's field, which then no longer matches under its old name.
   */
  private void compareFields(Schema reader, Schema writer, String path) {
    Map<String, String> renamed = new HashMap<>();
    if (isKnownAs(reader, writer)) {
      for (Schema.Field field : reader.getFields()) {
        budget.spend(field.aliases().size());
        field.aliases().forEach(alias -> renamed.put(alias, field.name()));
      }
    }
    budget.spend(reader.getFields().size() + writer.getFields().size());
    Map<String, Schema> written = new HashMap<>();
    for (Schema.Field field : writer.getFields()) {
      String name = renamed.getOrDefault(field.name(), field.name());
      if (written.put(name, field.schema()) != null) {
        reasons.add(
            path + "." + name, "by its aliases the reader's field matches several of the writer's");
      }
    }
    for (Schema.Field field : reader.getFields()) {
      Schema type = written.get(field.name());
      if (type != null) {
        expect(field.schema(), type, path + "." + field.name());
      } else if (!AvroDefaults.isUsable(field)) {
        reasons.add(
            path + "." + field.name(),
            "the reader's field has %s, and the writer lacks it (READER_FIELD_MISSING_DEFAULT_VALUE)"
                .formatted(field.hasDefaultValue() ? "a default of the wrong type" : "no default"));
      }
    }
  }

  /** The union branch that a reader chooses: by name, or else by type promotion. */
  private Optional<Schema> branch(Schema union, Schema writer) {
    Map<String, Schema> byName = branches.computeIfAbsent(union, this::index);
    Schema named = byName.get(writer.getFullName());
    if (named == null && writer.getType() == Schema.Type.RECORD) {
      named = byName.get("*." + writer.getName());
    }
    if (named != null || isNamed(writer)) {
      return Optional.ofNullable(named);
    }
    budget.spend(union.getTypes().size());
    return union.getTypes().stream().filter(branch -> libraryAccepts(branch, writer)).findFirst();
  }

  private Map<String, Schema> index(Schema union) {
    Map<String, Schema> byName = new HashMap<>();
    for (Schema branch : union.getTypes()) {
      byName.putIfAbsent(branch.getFullName(), branch);
      if (isNamed(branch)) {
        branch.getAliases().forEach(alias -> byName.put(alias, branch));
      }
      if (branch.getType() == Schema.Type.RECORD) {
        byName.put("*." + branch.getName(), branch);
      }
    }
    budget.spend(5L * byName.size());
    return byName;
  }

  private void mismatch(Schema reader, Schema writer, String path) {
    String code = reader.isUnion() ? "MISSING_UNION_BRANCH" : "TYPE_MISMATCH";
    reasons.add(
        path,
        "the reader's %s cannot take the writer's %s (%s)"
            .formatted(describe(reader), describe(writer), code));
  }

  private boolean isKnownAs(Schema reader, Schema writer) {
    if (reader.getFullName().equals(writer.getFullName())) {
      return true;
    }
    Set<String> aliases = reader.getAliases();
    budget.spend(aliases.size());
    return aliases.contains(writer.getFullName());
  }

  private static boolean libraryAccepts(Schema reader, Schema writer) {
    return isPrimitive(reader)
        && isPrimitive(writer)
        && SchemaCompatibility.checkReaderWriterCompatibility(reader, writer).getType()
            == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
  }

  private static boolean isPrimitive(Schema type) {
    return !isNamed(type)
        && type.getType() != Schema.Type.ARRAY
        && type.getType() != Schema.Type.MAP;
  }

  static boolean isNamed(Schema type) {
    return type.getType() == Schema.Type.RECORD
        || type.getType() == Schema.Type.ENUM
        || type.getType() == Schema.Type.FIXED;
  }

  static String describe(Schema type) {
    if (type.isUnion()) {
      Stream<String> names = type.getTypes().stream().limit(10).map(Schema::getFullName);
      return names.collect(joining(", ", "union [", type.getTypes().size() > 10 ? ", ...]" : "]"));
    }
    return type.getType().getName() + (isNamed(type) ? " " + type.getFullName() : "");
  }
}
