package io.barnabas.console.sql;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.JsonPath;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/** Parses a function call whose name has just been read. */
record Functions(Cursor cursor, ExpressionParser expressions) {
  Expression call(Token name) {
    cursor.expect("(");
    Expression call =
        switch (name.text().toLowerCase(Locale.ROOT)) {
          case "json" -> json();
          case "jsons" -> jsons();
          case "header" ->
              new Expression.Header(
                  cursor.expect(Token.Kind.TEXT, "a name in single quotes").text());
          case "date" -> day();
          case "count" ->
              cursor.takeIf("*")
                  ? new Expression.Aggregate(Expression.Function.COUNT, null, false)
                  : aggregate(Expression.Function.COUNT);
          case "sum" -> aggregate(Expression.Function.SUM);
          case "avg" -> aggregate(Expression.Function.AVG);
          case "min" -> aggregate(Expression.Function.MIN);
          case "max" -> aggregate(Expression.Function.MAX);
          default ->
              throw new BrokenQueryException(
                  "there is no function "
                      + name.text()
                      + ": there are json, jsons, header, date, count, sum, avg, min and max",
                  name.at());
        };
    cursor.expect(")");
    return call;
  }

  private Expression aggregate(Expression.Function function) {
    boolean isDistinct = cursor.takeIf("distinct");
    int at = cursor.peek().at();
    Expression value = expressions.withDays(isDistinct).value();
    if (value.hasAggregate()) {
      throw new BrokenQueryException("aggregate functions can't be nested", at);
    }
    return new Expression.Aggregate(function, value, isDistinct);
  }

  private Expression day() {
    int at = cursor.peek().at();
    Expression time = expressions.withDays(false).value();
    if (!time.isTime()) {
      throw new BrokenQueryException("date takes the column time", at);
    }
    return new Expression.TimeAsText(time, expressions.zone(), ChronoUnit.DAYS);
  }

  private Expression json() {
    Expression document = expressions.value();
    cursor.expect(",");
    Token path = cursor.expect(Token.Kind.TEXT, "a path in single quotes");
    return field(document, path.text(), path.at());
  }

  private Expression jsons() {
    int at = cursor.peek().at();
    boolean isColumn = !cursor.isCall() && Column.named(cursor.peek().text()) != null;
    if (isColumn && json() instanceof Expression.Field(Column document, JsonPath path, _)) {
      return new Expression.Field(document, path, true);
    }
    throw new BrokenQueryException("key or value is expected here", at);
  }

  /** Builds the expression for a header, or for a possibly nested field of the key or value. */
  static Expression field(Expression document, String path, int at) {
    try {
      return switch (document) {
        case Column column when column == Column.HEADERS ->
            new Expression.Header(path.replaceFirst("^\\$\\.", ""));
        case Column column when column == Column.KEY || column == Column.VALUE ->
            new Expression.Field(column, JsonPath.parse(path), false);
        case Expression.Field outer when !outer.isOfEach() ->
            new Expression.Field(outer.document(), outer.path().then(JsonPath.parse(path)), false);
        default -> throw new BrokenQueryException("only key, value and headers have fields", at);
      };
    } catch (BadRequestException e) {
      throw new BrokenQueryException(String.valueOf(e.getMessage()), at);
    }
  }
}
