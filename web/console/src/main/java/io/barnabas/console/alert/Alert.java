package io.barnabas.console.alert;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.function.Predicate;

/**
 * Something that goes wrong.
 *
 * @param name by which it is silenced
 * @param kind what is wrong, as {@link Finding.Kind} has it
 * @param about what it is about
 * @param text a sentence
 * @param sinceMs when it was noticed
 * @param isSilent whether nothing is posted about it
 * @param isCritical whether clients or data are affected now
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Alert(
    String name,
    String kind,
    String about,
    String text,
    long sinceMs,
    boolean isSilent,
    String chineseText,
    boolean isCritical) {

  Alert ofNode(int id) {
    return new Alert(
        name,
        kind,
        about,
        "Node " + id + ": " + text,
        sinceMs,
        isSilent,
        "节点 " + id + "：" + chineseText,
        isCritical);
  }

  /** An alert's text without the transactional id at its end, unless the visitor may see that. */
  public static String withTransactionIf(Predicate<String> isSeen, String text) {
    int at = text.lastIndexOf(Finding.TRANSACTIONAL_ID);
    return at < 0 || isSeen.test(text.substring(at + Finding.TRANSACTIONAL_ID.length()))
        ? text
        : text.substring(0, at);
  }
}
