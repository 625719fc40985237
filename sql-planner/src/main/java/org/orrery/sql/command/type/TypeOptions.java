package org.orrery.sql.command.type;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.DdlStatement.DefinitionItem;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.PlanningAccess;

/** The items in the parentheses of CREATE TYPE, by name. */
final class TypeOptions {
  private final PlanningAccess session;
  private final Map<String, DefinitionItem> items = new LinkedHashMap<>();

  TypeOptions(PlanningAccess session, List<DefinitionItem> all) {
    this.session = session;
    for (DefinitionItem item : all) {
      if (items.put(item.name(), item) != null) {
        throw Option.conflict().at(item.position());
      }
    }
  }

  /** The items' names, as they were written. */
  Set<String> names() {
    return items.keySet();
  }

  /** An item's value as a name; null when the item is missing. */
  @Nullable QualifiedName name(String item) {
    DefinitionItem given = items.get(item);
    if (given == null) {
      return null;
    }
    List<String> names =
        given.type() != null
            ? given.type().names()
            : given.text() != null ? List.of(given.text()) : null;
    if (names == null) {
      throw OrreryException.of(SqlState.SYNTAX_ERROR, "%s requires a parameter", item);
    }
    return new QualifiedName(names, OrreryException.NO_POSITION);
  }

  /** Whether an item is given as NONE. */
  boolean isNone(String item) {
    return "none".equals(text(item));
  }

  /** An item's value as a text, {@code true} when it has none; null when the item is missing. */
  @Nullable String text(String item) {
    DefinitionItem given = items.get(item);
    return given == null
        ? null
        : given.type() != null
            ? given.type().name()
            : Objects.requireNonNullElse(given.text(), "true");
  }

  /** The type that an item names; null when the item is missing. */
  @Nullable SqlType type(String item) {
    DefinitionItem given = items.get(item);
    if (given == null) {
      return null;
    }
    TypeName name =
        given.type() != null
            ? given.type()
            : PgParser.type(Deparser.identifier(String.valueOf(given.text())));
    return session.planner().type(name, session.planning()).type();
  }

  /**
   * The function that an item names, which takes these types and may be called; null for no item.
   */
  @Nullable FunctionDef function(String item, List<SqlType> arguments) {
    QualifiedName name = name(item);
    if (name == null) {
      return null;
    }
    List<String> names =
        name.schema() == null ? List.of(name.name()) : List.of(name.schema(), name.name());
    FunctionDef function =
        session.planner().function(names, arguments, session.planning()).function();
    session.permissions().requireExecute(function);
    return function;
  }
}
