package org.orrery.sql.command.routine;

import static org.orrery.sql.command.routine.RoutineDeclaration.invalid;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.ExtensionEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.RoutineEntry.Setting;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.session.PlanningAccess;
import org.orrery.sql.session.RoleSwitch;
import org.orrery.sql.session.SettingTexts;

/** The clauses of CREATE and ALTER FUNCTION behind the result's type. */
final class RoutineOptions {

  private final Map<String, Option> byName = new HashMap<>();
  private final List<Option> settings = new ArrayList<>();

  /**
   * Clauses, each of them once but for SET.
   *
   * @throws OrreryException {@code 42601} for a clause that comes twice
   */
  RoutineOptions(List<Option> options, boolean isProcedure) {
    for (Option option : options) {
      if (option.name().equals("set") || option.name().equals("reset")) {
        settings.add(option);
        continue;
      }
      boolean isOfFunctions =
          switch (option.name()) {
            case "volatility",
                "strict",
                "leakproof",
                "cost",
                "rows",
                "support",
                "parallel",
                "window" ->
                true;
            default -> false;
          };
      if (isProcedure && isOfFunctions) {
        throw invalid("invalid attribute in procedure definition").at(option.position());
      }
      if (byName.put(option.name(), option) != null) {
        throw Option.conflict().at(option.position());
      }
      switch (option.name()) {
        case "transform", "support" ->
            throw OrreryException.notSupported(
                    "%s of functions is not supported", option.name().toUpperCase(Locale.ROOT))
                .at(option.position());
        default -> {
          // Other methods read these options.
        }
      }
    }
  }

  private @Nullable String text(String name) {
    Option option = byName.get(name);
    return option == null ? null : option.text();
  }

  boolean isWindow() {
    return byName.containsKey("window");
  }

  private boolean flag(String name, boolean otherwise) {
    String text = text(name);
    return text == null ? otherwise : text.equals("true");
  }

  /** The language; null when it is not said. */
  @Nullable String language() {
    return text("language");
  }

  /** The strings of AS; null when there are none. */
  @Nullable List<Expression> source() {
    Option option = byName.get("as");
    return option != null && option.value() instanceof Expression.Row(var parts, var _, var _)
        ? parts
        : null;
  }

  /** A routine with what the clauses say in the place of what it had. */
  RoutineEntry appliedTo(RoutineEntry routine, PlanningAccess session) {
    String volatility = text("volatility");
    if (flag("leakproof", false) && !session.currentRole().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "only superuser can define a leakproof function");
    }
    return new RoutineEntry(
        routine.oid(),
        routine.schemaOid(),
        routine.name(),
        routine.ownerOid(),
        routine.isProcedure(),
        routine.language(),
        routine.languageOid(),
        routine.parameters(),
        routine.returnType(),
        routine.returnsSet(),
        volatility == null ? routine.volatility() : Volatility.of(volatility.charAt(0)),
        flag("strict", routine.isStrict()),
        flag("security", routine.isSecurityDefiner()),
        flag("leakproof", routine.isLeakproof()),
        parallel(text("parallel"), routine.parallel()),
        positive("cost", "COST", routine.cost()),
        rows(routine),
        settings(routine, session),
        routine.source(),
        routine.body(),
        routine.aggregate());
  }

  /**
   * What an extension's function promises after the clauses.
   *
   * @throws OrreryException {@code 0A000} for clauses about anything else
   */
  ExtensionEntry.Traits appliedTo(FunctionDef function) {
    if (!settings.isEmpty() || !Set.of("volatility", "leakproof").containsAll(byName.keySet())) {
      throw OrreryException.notSupported(
          "only the volatility and LEAKPROOF of an extension's function can be changed");
    }
    String volatility = text("volatility");
    return new ExtensionEntry.Traits(
        volatility == null ? function.volatility() : Volatility.of(volatility.charAt(0)),
        flag("leakproof", function.isLeakproof()));
  }

  static char parallel(@Nullable String parallel, char otherwise) {
    return switch (parallel) {
      case null -> otherwise;
      case "safe", "restricted", "unsafe" -> parallel.charAt(0);
      default ->
          throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "parameter \"parallel\" must be SAFE, RESTRICTED, or UNSAFE");
    };
  }

  private float positive(String name, String label, float otherwise) {
    String text = text(name);
    if (text == null) {
      return otherwise;
    }
    float value = Float.parseFloat(text);
    if (value <= 0) {
      throw OrreryException.of(SqlState.INVALID_PARAMETER_VALUE, "%s must be positive", label);
    }
    return value;
  }

  private float rows(RoutineEntry routine) {
    float rows = positive("rows", "ROWS", routine.rows());
    if (text("rows") != null && !routine.returnsSet()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "ROWS is not applicable when function does not return a set");
    }
    return rows;
  }

  private List<Setting> settings(RoutineEntry routine, PlanningAccess session) {
    List<Setting> all = routine.settings();
    for (Option option : settings) {
      if (!(option.value() instanceof Expression.Row(var parts, var _, var _))) {
        all = without(all, option.text());
        continue;
      }
      String name = SettingTexts.text(parts.getFirst());
      List<String> values =
          parts.subList(1, parts.size()).stream().map(SettingTexts::text).toList();
      all = without(all, name);
      String declared = session.settings().registry().resolve(name).name();
      all.add(new Setting(declared, value(session, name, values)));
    }
    return all;
  }

  /** The text of a value as the setting keeps it; without a value, the session's value. */
  private static String value(PlanningAccess session, String name, List<String> values) {
    if (RoleSwitch.isAbout(name) && !values.isEmpty()) {
      // Whether the role may be taken is looked at in each call.
      RoleSwitch.warn(session, name, values.getFirst());
      return values.getFirst();
    }
    String value =
        values.isEmpty() ? session.settings().show(name) : session.settings().text(name, values);
    // Setting it for a moment checks it.
    session.settings().setWhile(name, value).run();
    return value;
  }

  /** Settings without one, or none when it has no name. */
  private static List<Setting> without(List<Setting> settings, @Nullable String name) {
    var left = new ArrayList<>(settings);
    left.removeIf(each -> name == null || each.name().equalsIgnoreCase(name));
    return left;
  }
}
