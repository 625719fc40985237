package org.orrery.it.harness;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.AstNode;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.Statement;

/**
 * All sorts of statements that the parser knows, by the names of their classes; where a statement
 * names a kind of object, each kind is a sort of its own: {@code Drop TABLE}.
 */
public final class StatementSorts {

  /** Statements that take kinds of objects: the kind, then how an object of it is written. */
  private static final List<String> OF_KINDS =
      List.of(
          "DROP %s %s",
          "COMMENT ON %s %s IS 'x'",
          "GRANT ALL ON %s %s TO x",
          "GRANT ALL ON ALL %sS IN SCHEMA %s TO x",
          "ALTER DEFAULT PRIVILEGES GRANT ALL ON %sS TO %s",
          "ALTER %s %s RENAME TO x",
          "ALTER %s %s RENAME a TO b",
          "ALTER %s %s SET SCHEMA x",
          "ALTER %s %s OWNER TO x",
          "ALTER %s %s IMMUTABLE");

  private static final List<String> OBJECTS =
      List.of("x", "x(int)", "x ON t", "1", "(int AS int)", "x USING m", "x FOR l");

  private StatementSorts() {}

  private static Set<String> in(String sql) {
    var sorts = new TreeSet<String>();
    for (ParsedStatement parsed : PgParser.parse(sql)) {
      Statement statement = parsed.statement();
      sorts.add(sort(statement));
      if (statement instanceof AlterStatement.AlterTable alter) {
        alter.commands().forEach(command -> sorts.add(command.getClass().getSimpleName()));
      }
    }
    return sorts;
  }

  /** All there are. */
  public static Set<String> all() {
    var sorts = new TreeSet<String>();
    addRecords(Statement.class, sorts);
    addRecords(AlterTableCommand.class, sorts);
    for (ObjectKind kind : ObjectKind.values()) {
      for (String words : List.of(kind.sql(), "FOREIGN " + kind.sql())) {
        for (String object : OBJECTS) {
          OF_KINDS.forEach(text -> sorts.addAll(ifParsed(text.formatted(words, object))));
        }
      }
    }
    return sorts;
  }

  /** The sorts that occur in a text; none if it is no valid syntax. */
  public static Set<String> ifParsed(String sql) {
    try {
      return in(sql);
    } catch (OrreryException _) {
      return Set.of();
    }
  }

  private static void addRecords(Class<?> type, Set<String> sorts) {
    if (!type.isRecord()) {
      for (Class<?> permitted : type.getPermittedSubclasses()) {
        addRecords(permitted, sorts);
      }
    } else if (kind(type) == null) {
      sorts.add(type.getSimpleName());
    }
  }

  private static String sort(AstNode node) {
    RecordComponent kind = kind(node.getClass());
    try {
      String name = node.getClass().getSimpleName();
      return kind == null ? name : name + " " + kind.getAccessor().invoke(node);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** What says of which kind a statement's objects are. */
  private static @Nullable RecordComponent kind(Class<?> type) {
    for (RecordComponent component : type.getRecordComponents()) {
      if (component.getType() == ObjectKind.class) {
        return component;
      }
    }
    return null;
  }
}
