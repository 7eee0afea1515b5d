package io.barnabas.schema.json;

import java.util.Arrays;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** Translates ECMA-262's Unicode property names to the JDK's. */
final class UnicodeProperties {
  /**
   * Matches all escapes, so that an escaped backslash is not mistaken for the start of a property.
   */
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:([pP])\\{(?:gc=|General_Category=)?(\\w++)}|.)");

  /** The JDK knows general categories by their short names. */
  private static final Map<String, String> CATEGORIES =
      Arrays.stream(
              """
              Letter=L Cased_Letter=LC Uppercase_Letter=Lu Lowercase_Letter=Ll Titlecase_Letter=Lt
              Modifier_Letter=Lm Other_Letter=Lo Mark=M Nonspacing_Mark=Mn Spacing_Mark=Mc
              Enclosing_Mark=Me Number=N Decimal_Number=Nd Letter_Number=Nl Other_Number=No
              Punctuation=P Connector_Punctuation=Pc Dash_Punctuation=Pd Open_Punctuation=Ps
              Close_Punctuation=Pe Initial_Punctuation=Pi Final_Punctuation=Pf Other_Punctuation=Po
              Symbol=S Math_Symbol=Sm Currency_Symbol=Sc Modifier_Symbol=Sk Other_Symbol=So
              Separator=Z Space_Separator=Zs Line_Separator=Zl Paragraph_Separator=Zp Other=C
              Control=Cc Format=Cf Surrogate=Cs Private_Use=Co Unassigned=Cn Any=all
              """
                  .split("\\s"))
          .map(pair -> pair.split("=", 2))
          .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

  private UnicodeProperties() {}

  static String forJdk(String pattern) {
    return ESCAPE.matcher(pattern).replaceAll(it -> Matcher.quoteReplacement(respell(it)));
  }

  private static String respell(MatchResult escape) {
    if (escape.group(1) == null) {
      return escape.group();
    }
    String name = CATEGORIES.getOrDefault(escape.group(2), escape.group(2));
    return "\\" + escape.group(1) + "{" + (isKnown(name) ? "" : "Is") + name + "}";
  }

  /**
   * Whether the JDK accepts the name as it is. Scripts and binary properties need the prefix {@code
   * Is}.
   */
  private static boolean isKnown(String name) {
    try {
      Pattern.compile("\\p{" + name + "}");
      return true;
    } catch (PatternSyntaxException _) {
      return false;
    }
  }
}
