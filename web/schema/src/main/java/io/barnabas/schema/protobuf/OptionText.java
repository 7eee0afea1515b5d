package io.barnabas.schema.protobuf;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.DescriptorProtos.UninterpretedOption;
import com.squareup.wire.schema.internal.parser.OptionElement;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Options as Wire has parsed them, with their values in Protobuf's text format. */
final class OptionText {
  private static final int MAX_DEPTH = 32;

  private OptionText() {}

  static void read(List<OptionElement> elements, Consumer<UninterpretedOption> sink) {
    for (OptionElement element : elements) {
      UninterpretedOption.Builder option = UninterpretedOption.newBuilder();
      OptionElement last = element;
      option.addNameBuilder().setNamePart(last.getName()).setIsExtension(last.isParenthesized());
      while (last.getValue() instanceof OptionElement inner) {
        last = inner;
        option.addNameBuilder().setNamePart(last.getName()).setIsExtension(last.isParenthesized());
      }
      sink.accept(option.setAggregateValue(value(last, option.getNameCount())).build());
    }
  }

  /** Prints an option in source form, such as {@code (a.b).c = 1}. */
  static String print(UninterpretedOption option) {
    return option.getNameList().stream()
        .map(part -> part.getIsExtension() ? "(" + part.getNamePart() + ")" : part.getNamePart())
        .collect(joining(".", "", " = " + option.getAggregateValue()));
  }

  private static String value(Object value, int depth) {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "an option exceeds the limit of " + MAX_DEPTH + " nested levels");
    }
    return switch (value) {
      case OptionElement option
          when option.getKind() != OptionElement.Kind.STRING
              && option.getValue() instanceof String word ->
          word;
      case OptionElement option -> value(option.getValue(), depth);
      case OptionElement.OptionPrimitive word -> word.getValue().toString();
      case List<?> list ->
          list.stream().map(element -> value(element, depth + 1)).collect(joining(", ", "[", "]"));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(member -> member.getKey() + ": " + value(member.getValue(), depth + 1) + " ")
              .collect(joining("", "{ ", "}"));
      default -> ProtoTokens.quote(ProtoTokens.bytes(value.toString()));
    };
  }
}
