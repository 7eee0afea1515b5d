package io.barnabas.conformance.answers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.barnabas.protocol.ApiKey;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A request as a script has it: {@code Heartbeat 0,4 {groupId: 'g', memberId: 'm'}}.
 *
 * @param versions to ask in; if there are none, the lowest and the highest that both brokers serve
 * @param fields those that differ from the schema's defaults
 */
record Question(ApiKey api, List<Short> versions, Route route, JsonNode fields) {
  private static final Pattern FORM =
      Pattern.compile("(\\w+)(?: ([\\d,]+))?(?: at (\\d))?(?: as (\\w+))?(?: on (\\w+))? (\\{.*})");
  static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .build();

  /**
   * The connection that a request takes, written behind its versions as {@code at 2 as ann on c}.
   *
   * @param user empty for the anonymous super user
   * @param name tells several connections of a user to a node apart
   */
  record Route(int node, String user, String name) {
    @Override
    public String toString() {
      return (node == 1 ? "" : " at " + node)
          + (user.isEmpty() ? "" : " as " + user)
          + (name.isEmpty() ? "" : " on " + name);
    }
  }

  static Question of(String text) throws JsonProcessingException {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("not a question: " + text);
    }
    String versions = parts.group(2);
    return new Question(
        api(parts.group(1)),
        versions == null
            ? List.of()
            : Arrays.stream(versions.split(",", -1)).map(Short::valueOf).toList(),
        new Route(
            parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3)),
            Objects.toString(parts.group(4), ""),
            Objects.toString(parts.group(5), "")),
        JSON.readTree(parts.group(6)));
  }

  static ApiKey api(String name) {
    return Arrays.stream(ApiKey.values())
        .filter(api -> api.apiName().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("there is no API " + name));
  }

  @Override
  public String toString() {
    String numbers = versions.stream().map(String::valueOf).collect(Collectors.joining(","));
    String text =
        fields.toString().replaceAll("\"(\\w+)\":", " $1: ").replace("{ ", "{").replace('"', '\'');
    return (api.apiName() + " " + numbers).strip() + route + " " + text;
  }
}
