package org.orrery.sql.pgcatalog.function;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.IdentifierList;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.Setting;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.BuiltInBodies;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.LanguageEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Parameter;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.pgcatalog.text.ViewText;

/** Users' functions and procedures as the statements that would make them. */
final class RoutineTexts {

  private static final float COST = 100;
  private static final float ROWS = 1000;

  private final Catalog catalog;
  private final SearchPath path;
  private final EvaluationContext context;

  /** Writes names as a session sees them. */
  RoutineTexts(EvaluationContext context) {
    SessionInfo session = SessionInfo.of(context);
    this.catalog = session.catalog();
    this.path = session.searchPath();
    this.context = context;
  }

  /** Parameters but for the columns of RETURNS TABLE. */
  String arguments(RoutineEntry routine, boolean withDefaults) {
    var parts = new ArrayList<String>();
    for (Parameter parameter : routine.parameters()) {
      if (parameter.mode() != 't') {
        String value = withDefaults ? parameter.defaultSql() : null;
        parts.add(
            mode(routine, parameter)
                + named(parameter)
                + (value == null ? "" : " DEFAULT " + StoredText.shown(context, value)));
      }
    }
    int direct = routine.aggregate() == null ? -1 : routine.aggregate().directCount();
    return direct < 0
        ? String.join(", ", parts)
        : (String.join(", ", parts.subList(0, direct))
                + " ORDER BY "
                + String.join(
                    ", ", parts.subList(Math.min(direct, parts.size() - 1), parts.size())))
            .strip();
  }

  private static String mode(RoutineEntry routine, Parameter parameter) {
    return switch (parameter.mode()) {
      case 'o' -> "OUT ";
      case 'b' -> "INOUT ";
      case 'v' -> "VARIADIC ";
      default -> routine.isProcedure() ? "IN " : "";
    };
  }

  private String named(Parameter parameter) {
    String type = type(parameter.type());
    return parameter.name().isEmpty() ? type : Deparser.identifier(parameter.name()) + " " + type;
  }

  private String type(SqlType type) {
    return SqlNames.type(catalog, path, type);
  }

  /** The result; null for a procedure. */
  @Nullable String result(RoutineEntry routine) {
    if (routine.isProcedure()) {
      return null;
    }
    var columns = new ArrayList<String>();
    routine.parameters().stream()
        .filter(parameter -> parameter.mode() == 't')
        .forEach(parameter -> columns.add(named(parameter)));
    return columns.isEmpty()
        ? (routine.returnsSet() ? "SETOF " : "") + type(routine.returnType())
        : "TABLE(" + String.join(", ", columns) + ")";
  }

  /** The statement that would make it. */
  String definition(RoutineEntry routine) {
    String kind = routine.isProcedure() ? "PROCEDURE" : "FUNCTION";
    var text = new StringBuilder("CREATE OR REPLACE ").append(kind).append(' ');
    text.append(SqlNames.qualified(catalog, routine.schemaOid(), routine.name()));
    text.append('(').append(arguments(routine, true)).append(")\n");
    String result = result(routine);
    if (result != null) {
      text.append(" RETURNS ").append(result).append('\n');
    }
    text.append(" LANGUAGE ")
        .append(Deparser.identifier(LanguageEntry.of(catalog, routine).name()))
        .append('\n');
    String options = options(routine);
    if (!options.isEmpty()) {
      text.append(options).append('\n');
    }
    for (RoutineEntry.Setting setting : routine.settings()) {
      text.append(" SET ").append(Deparser.identifier(setting.name())).append(" TO ");
      text.append(setting(setting)).append('\n');
    }
    if (routine.body() != null) {
      return text.append(ViewText.body(context, routine)).append('\n').toString();
    }
    String tag = routine.isProcedure() ? "$procedure" : "$function";
    while (routine.source().contains(tag)) {
      tag += "x";
    }
    String library = BuiltInBodies.library(catalog.functions(), routine);
    return text.append("AS ")
        .append(library == null ? "" : Deparser.literal(library) + ", ")
        .append(tag)
        .append('$')
        .append(routine.source())
        .append(tag)
        .append("$\n")
        .toString();
  }

  private static String options(RoutineEntry routine) {
    var options = new StringBuilder(routine.isWindow() ? " WINDOW" : "");
    if (routine.volatility() != Volatility.VOLATILE) {
      options.append(' ').append(routine.volatility().name());
    }
    if (routine.parallel() != 'u') {
      options.append(routine.parallel() == 's' ? " PARALLEL SAFE" : " PARALLEL RESTRICTED");
    }
    if (routine.isStrict()) {
      options.append(" STRICT");
    }
    if (routine.isSecurityDefiner()) {
      options.append(" SECURITY DEFINER");
    }
    if (routine.isLeakproof()) {
      options.append(" LEAKPROOF");
    }
    if (routine.cost() != (RoutineEntry.isOfAliases(routine.language()) ? 1 : COST)) {
      options.append(" COST ").append(number(routine.cost()));
    }
    if (routine.rows() != 0 && routine.rows() != ROWS) {
      options.append(" ROWS ").append(number(routine.rows()));
    }
    return options.toString();
  }

  private static String number(float value) {
    return value == Math.rint(value) ? Long.toString((long) value) : Float.toString(value);
  }

  /** A list of names keeps its parts apart. */
  private String setting(RoutineEntry.Setting setting) {
    Setting declared = context.session(SessionSettings.class).registry().find(setting.name());
    if (declared == null || !declared.is(Setting.Flag.QUOTED_LIST)) {
      return Deparser.literal(setting.value());
    }
    var parts = new ArrayList<String>();
    var names = IdentifierList.split(setting.value());
    (names == null ? List.of(setting.value()) : names)
        .forEach(part -> parts.add(Deparser.literal(part)));
    return String.join(", ", parts);
  }
}
