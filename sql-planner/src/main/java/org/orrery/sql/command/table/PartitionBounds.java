package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.OidNames;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.catalog.PartitionBound;
import org.orrery.sql.catalog.PartitionKey;
import org.orrery.sql.catalog.PartitionKey.KeyExpression;
import org.orrery.sql.catalog.PartitionKey.Strategy;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TextObjects;
import org.orrery.sql.function.collation.Collation;
import org.orrery.sql.function.kernel.NestedHashes;
import org.orrery.sql.inheritance.BoundComparison;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.Operands;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.session.Constants;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.StatementPlanner.IndexExpression;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.RowChecks;

/** Reads how a table is partitioned, and the bounds of partitions, which must not overlap. */
final class PartitionBounds {

  private final SessionAccess session;
  private final RowChecks rows;

  PartitionBounds(SessionAccess session) {
    this.session = session;
    this.rows = new RowChecks(session);
  }

  /** PARTITION BY of a table. */
  PartitionKey key(DdlStatement.PartitionBy by, TableEntry table) {
    Strategy strategy = null;
    for (Strategy each : Strategy.values()) {
      strategy = each.name().toLowerCase(Locale.ROOT).equals(by.strategy()) ? each : strategy;
    }
    if (strategy == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "unrecognized partitioning strategy \"%s\"",
          by.strategy());
    }
    if (strategy == Strategy.LIST && by.elements().size() > 1) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "cannot use \"list\" partition strategy with more than one column");
    }
    var columns = new ArrayList<Integer>();
    var expressions = new ArrayList<KeyExpression>();
    var comparings = new ArrayList<PartitionKey.Comparing>();
    for (IndexElement given : by.elements()) {
      IndexElement element = withRowsSpelled(table, KeySpellings.plain(table, given));
      Expression written = element.expression();
      String name =
          written instanceof Expression.ColumnRef reference && reference.names().size() == 1
              ? reference.names().getFirst()
              : element.column();
      if (name != null && NewColumns.SYSTEM_COLUMNS.contains(name)) {
        throw written == null
            ? invalid("cannot use system column \"" + name + "\" in partition key")
                .at(element.position())
            : invalid("partition key expressions cannot contain system column references");
      }
      requireComparable(table, strategy, name, element);
      if (name == null) {
        expressions.add(expression(table, element));
        if (expressions.getLast().type().variety() == SqlType.Variety.PSEUDO) {
          throw unfit(
              "partition key column %d has pseudo-type %s"
                  .formatted(
                      columns.size() + 1,
                      TypeNames.format(expressions.getLast().type(), Typmods.NONE)));
        }
        comparings.add(comparing(strategy, expressions.getLast().type(), element));
        columns.add(0);
        continue;
      }
      ColumnEntry column = table.column(name);
      if (column == null) {
        throw OrreryException.of(
                SqlState.UNDEFINED_COLUMN,
                "column \"%s\" named in partition key does not exist",
                name)
            .at(element.position());
      }
      if (column.isGenerated()) {
        throw OrreryException.of(
                SqlState.INVALID_OBJECT_DEFINITION, "cannot use generated column in partition key")
            .withDetail("Column \"" + name + "\" is a generated column.")
            .at(element.position());
      }
      comparings.add(comparing(strategy, column.type(), element));
      columns.add(column.number());
    }
    return new PartitionKey(strategy, columns, expressions, comparings);
  }

  /**
   * A part of a key in which the table's whole row is a row of its columns, which partitions have
   * too.
   */
  private static IndexElement withRowsSpelled(TableEntry table, IndexElement element) {
    Expression written = element.expression();
    if (written == null) {
      return element;
    }
    String columns =
        table.columns().stream()
            .map(each -> Deparser.identifier(each.name()))
            .collect(Collectors.joining(", "));
    Expression row =
        ExpressionSql.parse("ROW(" + columns + ")::" + OidNames.quoted(RowTypes.oid(table)));
    String spelled =
        Deparser.expression(
            written,
            new NamesInQuery() {
              @Override
              public Expression expression(Expression part) {
                return part instanceof Expression.ColumnRef reference
                        && reference.names().equals(List.of(table.name()))
                        && (reference.star() || table.column(table.name()) == null)
                    ? row
                    : part;
              }
            });
    return spelled.equals(Deparser.expression(written))
        ? element
        : element.with(ExpressionSql.parse(spelled), element.collation());
  }

  private PartitionKey.Comparing comparing(Strategy strategy, SqlType type, IndexElement element) {
    int collation =
        element.collation() == null
            ? 0
            : ColumnCollations.declared(
                session.catalog(), session.searchPath(), type, element.collation());
    String method = strategy == Strategy.HASH ? "hash" : IndexEntry.BTREE;
    QualifiedName named = element.operatorClass();
    OperatorGroupEntry.OperatorClass made =
        named == null
            ? (strategy == Strategy.HASH
                ? null
                : OperatorClasses.madeForKeys(session.catalog(), type))
            : OperatorClasses.made(session.catalog(), session.searchPath(), method, named);
    if (made != null) {
      requireUsable(strategy, made, type);
      return new PartitionKey.Comparing(made.oid(), collation);
    }
    int usual = IndexDefinition.CLASSES.find(method, null, type);
    if (named != null) {
      IndexDefinition.requireClass(session.catalog(), method, named, type);
    } else if (usual == 0) {
      throw IndexDefinition.noClass(method, type)
          .withHint(
              "You must specify a %s operator class or define a default %s operator class for the data type."
                  .formatted(method, method));
    }
    if (strategy == Strategy.HASH
        && type.variety() != SqlType.Variety.ENUM
        && !NestedHashes.isHashable(type)) {
      throw OrreryException.notSupported(
              "partitions by the hash of type %s are not supported",
              TypeNames.format(type, Typmods.NONE))
          .at(element.position());
    }
    int chosen = named == null ? usual : IndexDefinition.CLASSES.find(method, named.name(), type);
    return new PartitionKey.Comparing(chosen == usual ? 0 : chosen, collation);
  }

  /**
   * Bounds are compared by the type's own operators, so a user's class agrees with them or gives a
   * hash.
   */
  private void requireUsable(
      Strategy strategy, OperatorGroupEntry.OperatorClass made, SqlType type) {
    IndexDefinition.requireTaken(made, type);
    if (strategy != Strategy.HASH && !OperatorClasses.hasOrderOfType(session.catalog(), made)) {
      throw OrreryException.notSupported(
          "partitioning by range or list with a user's operator class is not supported");
    }
    if (strategy == Strategy.HASH
        && OperatorClasses.seededHash(session.catalog(), made.oid()) == null) {
      throw invalid(
          "operator class \"%s\" of access method hash is missing support function 2 for type %s"
              .formatted(made.name(), TypeNames.format(type, Typmods.NONE)));
    }
  }

  private KeyExpression expression(TableEntry table, IndexElement element) {
    Expression written = Objects.requireNonNull(element.expression());
    IndexExpression stored =
        session
            .planner()
            .partitionExpression(table, written, element.position(), session.planning());
    return new KeyExpression(stored.sql(), stored.type());
  }

  /** Refuses a new column if the key has the table's whole row, as a list of today's columns. */
  static void requireNoWholeRow(CatalogValue catalog, TableEntry table) {
    PartitionKey key = catalog.partitionKey(table.oid());
    String rowType = OidNames.quoted(RowTypes.oid(table));
    if (key != null && key.expressions().stream().anyMatch(each -> each.sql().contains(rowType))) {
      throw OrreryException.notSupported(
          "cannot add a column to table \"%s\" because its whole row is part of its partition key",
          table.name());
    }
  }

  /**
   * Refuses to change a column that a table is partitioned by.
   *
   * @param verb what is to be done with it
   */
  static void requireFree(CatalogValue catalog, TableEntry table, ColumnEntry column, String verb) {
    PartitionKey key = catalog.partitionKey(table.oid());
    boolean isInKey =
        key != null
            && (key.columns().contains(column.number())
                || key.expressions().stream()
                    .anyMatch(each -> ColumnReferences.of(each.sql()).contains(column.name())));
    if (isInKey) {
      throw OrreryException.of(
          SqlState.INVALID_TABLE_DEFINITION,
          "cannot %s column \"%s\" because it is part of the partition key of relation \"%s\"",
          verb,
          column.name(),
          table.name());
    }
  }

  /**
   * The bound of a new partition.
   *
   * @param name the name of the partition
   * @throws OrreryException {@code 42P16} when it is not one for its parent, {@code 42P17} when it
   *     is empty or overlaps another
   */
  PartitionBound read(TableEntry parent, DdlStatement.PartitionBound written, String name) {
    PartitionKey key = Objects.requireNonNull(session.catalog().partitionKey(parent.oid()));
    List<ColumnEntry> columns =
        key.parts(parent).stream().map(part -> valued(parent, part)).toList();
    PartitionBound bound = bound(key, columns, written);
    var bounds = BoundComparison.of(session.catalog(), parent);
    if (bound instanceof PartitionBound.Range(List<String> from, List<String> to)
        && written instanceof DdlStatement.PartitionBound.Range range
        && !rows.holds(bounds.isLess(from, to))) {
      throw invalid("empty range bound specified for partition \"" + name + "\"")
          .withDetail(
              "Specified lower bound ("
                  + String.join(", ", from)
                  + ") is greater than or equal to upper bound ("
                  + String.join(", ", to)
                  + ").")
          .at(range.from().get(firstDifference(from, to)).position());
    }
    for (InheritanceEntry each : session.catalog().children(parent.oid())) {
      PartitionBound other = each.bound();
      if (other != null) {
        checkModulus(bound, other, name(each));
      }
    }
    for (InheritanceEntry each : session.catalog().children(parent.oid())) {
      PartitionBound other = each.bound();
      if (other != null && overlaps(bounds, bound, other)) {
        throw overlapping(bound, name, name(each))
            .at(place(bounds, columns.getFirst(), written, bound, other));
      }
    }
    return bound;
  }

  /** What a bound's values are of. */
  private static ColumnEntry valued(TableEntry parent, PartitionKey.Part part) {
    return part.column() != 0
        ? parent.column(part.column())
        : new ColumnEntry(1, part.sql(), part.type(), part.typmod(), false, null, null);
  }

  private PartitionBound bound(
      PartitionKey key, List<ColumnEntry> columns, DdlStatement.PartitionBound written) {
    return switch (written) {
      case DdlStatement.PartitionBound.Default _ -> {
        if (key.strategy() == Strategy.HASH) {
          throw unfit("a hash-partitioned table may not have a default partition");
        }
        yield new PartitionBound.Default();
      }
      case DdlStatement.PartitionBound.In(List<Expression> values, int position) -> {
        check(key.strategy() == Strategy.LIST, key, position);
        var literals = new LinkedHashSet<String>();
        values.forEach(value -> literals.add(literal(columns.getFirst(), value)));
        yield new PartitionBound.In(new ArrayList<>(literals));
      }
      case DdlStatement.PartitionBound.Range(
              List<Expression> from,
              List<Expression> to,
              int position) -> {
        check(key.strategy() == Strategy.RANGE, key, position);
        yield new PartitionBound.Range(edges(columns, from, true), edges(columns, to, false));
      }
      case DdlStatement.PartitionBound.Hash(int modulus, int remainder, int position) -> {
        check(key.strategy() == Strategy.HASH, key, position);
        checkHash(modulus, remainder);
        yield new PartitionBound.Hash(modulus, remainder);
      }
    };
  }

  private String name(InheritanceEntry partition) {
    Relation relation = session.catalog().relation(partition.oid());
    return relation == null ? partition.name() : relation.name();
  }

  private boolean overlaps(BoundComparison bounds, PartitionBound bound, PartitionBound other) {
    if (bounds.areApart(bound, other)) {
      return false;
    }
    String condition = bounds.overlap(bound, other);
    return condition.equals("true") || (!condition.equals("false") && rows.holds(condition));
  }

  /** The value that makes two bounds overlap. */
  private int place(
      BoundComparison bounds,
      ColumnEntry first,
      DdlStatement.PartitionBound written,
      PartitionBound bound,
      PartitionBound other) {
    if (written instanceof DdlStatement.PartitionBound.In in) {
      for (Expression value : in.values()) {
        PartitionBound one = new PartitionBound.In(List.of(literal(first, value)));
        if (overlaps(bounds, one, other)) {
          return value.position();
        }
      }
    }
    if (written instanceof DdlStatement.PartitionBound.Range range
        && bound instanceof PartitionBound.Range(List<String> from, List<String> to)
        && other instanceof PartitionBound.Range(List<String> otherFrom, var _)) {
      return rows.holds(bounds.isLess(from, otherFrom))
          ? range.to().get(firstDifference(to, otherFrom)).position()
          : range.from().getFirst().position();
    }
    return written.position();
  }

  /** The first column in which edges differ, or the last. */
  private static int firstDifference(List<String> a, List<String> b) {
    for (int i = 0; i < a.size(); i++) {
      if (!a.get(i).equals(b.get(i))) {
        return i;
      }
    }
    return a.size() - 1;
  }

  private static void checkModulus(PartitionBound bound, PartitionBound other, String name) {
    if (bound instanceof PartitionBound.Hash(int modulus, int _)
        && other instanceof PartitionBound.Hash(int otherModulus, int _)
        && Math.max(modulus, otherModulus) % Math.min(modulus, otherModulus) != 0) {
      throw invalid("every hash partition modulus must be a factor of the next larger modulus")
          .withDetail(
              "The new modulus "
                  + modulus
                  + (modulus > otherModulus ? " is not divisible by " : " is not a factor of ")
                  + otherModulus
                  + ", the modulus of existing partition \""
                  + name
                  + "\".");
    }
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_OBJECT_DEFINITION, "%s", message);
  }

  private static OrreryException unfit(String message) {
    return OrreryException.of(SqlState.INVALID_TABLE_DEFINITION, "%s", message);
  }

  private static void check(boolean isOfStrategy, PartitionKey key, int position) {
    if (!isOfStrategy) {
      throw unfit(
              "invalid bound specification for a "
                  + key.strategy().name().toLowerCase(Locale.ROOT)
                  + " partition")
          .at(position);
    }
  }

  private static void checkHash(int modulus, int remainder) {
    if (modulus <= 0) {
      throw unfit("modulus for hash partition must be an integer value greater than zero");
    }
    if (remainder < 0) {
      throw unfit(
          "remainder for hash partition must be an integer value greater than or equal to zero");
    }
    if (remainder >= modulus) {
      throw unfit("remainder for hash partition must be less than modulus");
    }
  }

  private List<String> edges(List<ColumnEntry> columns, List<Expression> written, boolean isFrom) {
    if (written.size() != columns.size()) {
      throw unfit(
          (isFrom ? "FROM" : "TO") + " must specify exactly one value per partitioning column");
    }
    var edges = new ArrayList<String>();
    for (int i = 0; i < columns.size(); i++) {
      String open = open(written.get(i));
      String edge = open == null ? literal(columns.get(i), written.get(i)) : open;
      if (edge.equals("NULL")) {
        throw invalid("cannot specify NULL in range bound");
      }
      String before = i == 0 ? edge : edges.getLast();
      if (PartitionBound.isOpen(before) && !before.equals(edge)) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "every bound following %s must also be %s",
                before,
                before)
            .at(written.get(i).position());
      }
      edges.add(edge);
    }
    return edges;
  }

  private static @Nullable String open(Expression written) {
    if (written instanceof Expression.ColumnRef reference && reference.names().size() == 1) {
      String name = reference.names().getFirst().toUpperCase(Locale.ROOT);
      return PartitionBound.isOpen(name) ? name : null;
    }
    return null;
  }

  /** A value of a column's type as PostgreSQL shows it in a bound. */
  private String literal(ColumnEntry column, Expression written) {
    String text =
        Constants.text(
            session,
            session.planner().partitionBound(column, written, session.planning()),
            column.type());
    if (text == null) {
      return "NULL";
    }
    SqlType type = column.type();
    if (type == BuiltinTypes.BOOL) {
      return text.equals("t") ? "true" : "false";
    }
    boolean isBare =
        !text.isEmpty()
            && Character.isDigit(text.charAt(0))
            && (type == BuiltinTypes.INT4
                || (type == BuiltinTypes.NUMERIC
                    && text.chars().anyMatch(c -> "eE.".indexOf(c) >= 0)));
    return isBare ? text : "'" + text.replace("'", "''") + "'";
  }

  private static OrreryException overlapping(PartitionBound bound, String name, String other) {
    return invalid(
        bound instanceof PartitionBound.Default
            ? "partition \"%s\" conflicts with existing default partition \"%s\""
                .formatted(name, other)
            : "partition \"%s\" would overlap partition \"%s\"".formatted(name, other));
  }

  /**
   * Equal texts must have equal bytes. The bounds of a range follow a language only if the column
   * or the key itself names it.
   */
  private void requireComparable(
      TableEntry table, Strategy strategy, @Nullable String name, IndexElement element) {
    var oids = new ArrayList<Integer>();
    Expression written = element.expression();
    table.columns().stream()
        .filter(
            column ->
                name == null
                    ? written != null && reads(written, column.name())
                    : column.name().equals(name))
        .forEach(column -> oids.add(column.collationOid()));
    QualifiedName named = element.collation();
    if (named != null) {
      oids.add(
          TextObjects.COLLATIONS
              .require(session.catalog(), session.searchPath(), named.parts())
              .oid());
    }
    for (int oid : oids) {
      Collation collation = ColumnCollations.of(session.catalog(), oid);
      boolean isByBytes = strategy == Strategy.RANGE && name == null && named == null;
      if (!(isByBytes ? collation.isBytewise() : collation.isDeterministic())) {
        throw OrreryException.notSupported(
            "partitioning by %s is not supported under collation \"%s\"",
            strategy.name().toLowerCase(Locale.ROOT),
            ColumnCollations.entry(session.catalog(), oid).name());
      }
    }
  }

  private static boolean reads(Expression expression, String column) {
    return (expression instanceof Expression.ColumnRef reference
            && reference.names().contains(column))
        || Operands.of(expression).stream().anyMatch(operand -> reads(operand, column));
  }
}
