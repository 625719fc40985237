package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.command.object.StorageParameters;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.DdlStatement.CheckOption;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.session.SessionAccess;

/** WITH (…) of views: security_barrier, security_invoker and check_option. */
final class ViewOptions {

  private static final String CHECK_OPTION = "check_option";

  private ViewOptions() {}

  /**
   * The options of a new view as the catalog has them.
   *
   * @throws OrreryException {@code 22023} for unknown names and values
   */
  static List<String> of(List<Option> written, CheckOption check) {
    var options = new ArrayList<String>();
    for (Option option : written) {
      add(options, option);
    }
    if (check != CheckOption.NONE) {
      add(options, CHECK_OPTION, check.name().toLowerCase(Locale.ROOT));
    }
    return options;
  }

  private static void add(List<String> options, Option option) {
    if (option.namespace() != null) {
      throw Errors.invalidParameter(
          "unrecognized parameter namespace \"" + option.namespace() + "\"");
    }
    String text = option.value() == null ? "true" : String.valueOf(option.text());
    switch (option.name()) {
      case "security_barrier", "security_invoker" ->
          add(options, option.name(), StorageParameters.flag(option.name(), text));
      case CHECK_OPTION -> {
        String value = text.toLowerCase(Locale.ROOT);
        if (!value.equals("local") && !value.equals("cascaded")) {
          throw Errors.invalidParameter("invalid value for enum option \"check_option\": " + text)
              .withDetail("Valid values are \"local\" and \"cascaded\".");
        }
        add(options, CHECK_OPTION, value);
      }
      default -> throw Errors.invalidParameter("unrecognized parameter \"" + option.name() + "\"");
    }
  }

  private static void add(List<String> options, String name, String value) {
    if (options.stream().anyMatch(each -> each.startsWith(name + "="))) {
      throw Errors.invalidParameter("parameter \"" + name + "\" specified more than once");
    }
    options.add(name + "=" + value);
  }

  /** SET DEFAULT and DROP DEFAULT of a view's column. */
  static void alter(SessionAccess session, ViewEntry view, AlterTableCommand.ColumnDefault change) {
    List<ColumnEntry> columns = view.columns();
    var table =
        new TableEntry(
            view.oid(),
            view.schemaOid(),
            view.name(),
            view.ownerOid(),
            0,
            1,
            columns,
            columns.size(),
            List.of(),
            null);
    ColumnEntry column = ColumnCommands.column(table, change.column());
    TableEntry changed = ColumnCommands.withDefault(session, table, column, change.expression());
    session.put(view.with(changed.columns(), view.sql()));
  }

  /** SET (…) and RESET (…). */
  static void alter(
      SessionAccess session, ViewEntry view, AlterTableCommand.RelationOptions change) {
    var options =
        new ArrayList<>(
            change.reset()
                ? StorageParameters.reset(view.options(), change.options())
                : view.options());
    for (Option option : change.options()) {
      options.removeIf(each -> each.startsWith(option.name() + "="));
    }
    options.addAll(change.reset() ? List.of() : of(change.options(), CheckOption.NONE));
    ViewEntry changed = view.withOptions(options);
    if (changed.checkOption() != ViewEntry.UNCHECKED) {
      session.planner().checkWritable(changed, session.planning());
    }
    session.put(changed);
  }
}
