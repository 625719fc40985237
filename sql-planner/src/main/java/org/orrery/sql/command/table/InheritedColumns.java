package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.CheckEntry;
import org.orrery.sql.dump.DumpLoading;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.NewColumns;

/** Merges the columns and CHECK constraints of a new table's parents, and then the table's own. */
final class InheritedColumns {

  private final SessionAccess session;
  private final List<ColumnEntry> columns = new ArrayList<>();
  private final Map<String, CheckEntry> checks = new LinkedHashMap<>();
  private final Set<String> declared = new HashSet<>();
  private final Set<String> withTwoDefaults = new LinkedHashSet<>();

  InheritedColumns(SessionAccess session) {
    this.session = session;
  }

  /** The inherited CHECK constraints, which have the parents' OIDs still. */
  Collection<CheckEntry> checks() {
    return checks.values();
  }

  /** Names of the inherited columns that the table declares again. */
  Set<String> declared() {
    return declared;
  }

  /** Adds what a parent has to the table named {@code child}. */
  void inherit(TableEntry parent, String child) {
    parent.columns().forEach(this::inherit);
    for (CheckEntry check : parent.inheritedChecks()) {
      // A dump creates chunks as children. They get their hypertable's checks when the load ends.
      if (DumpLoading.hasPreamble(session)
          && !CheckConstraints.isTransferable(parent, check, child)) {
        continue;
      }
      CheckConstraints.refuseWholeRow(parent, check, child);
      CheckEntry there = checks.putIfAbsent(check.name(), check);
      if (there != null && !there.conditionSql().equals(check.conditionSql())) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT,
            "check constraint name \"%s\" appears multiple times but with different expressions",
            check.name());
      }
    }
  }

  /** Adds a column of a parent, or an attribute of the table's type. */
  void inherit(ColumnEntry column) {
    TypeFinder.use(session, TableDefinition.declared(session.catalog(), column));
    int at = indexOf(column.name());
    if (at < 0) {
      columns.add(column.withMissing(null).withDimensions(ColumnEntry.DERIVED));
      return;
    }
    session.notice(
        Notice.notice(
            "merging multiple inherited definitions of column \"" + column.name() + "\""));
    ColumnEntry there = columns.get(at);
    requireSameType("inherited column", there, column);
    if (there.isGenerated() != column.isGenerated()) {
      throw OrreryException.of(
          SqlState.DATATYPE_MISMATCH,
          "inherited column \"%s\" has a generation conflict",
          column.name());
    }
    if (there.defaultSql() == null) {
      there = there.withDefault(column.defaultSql());
    } else if (column.defaultSql() != null && !column.defaultSql().equals(there.defaultSql())) {
      withTwoDefaults.add(column.name());
    }
    columns.set(at, there.withNotNull(there.isNotNull() || column.isNotNull()));
  }

  /**
   * All columns of the table, numbered.
   *
   * @param hasTypes whether its own columns have types; the columns of partitions and typed tables
   *     only say more about inherited columns
   */
  List<ColumnEntry> merged(TableDefinition own, boolean hasTypes) {
    for (int i = 0; i < own.columns().size(); i++) {
      ColumnEntry column = own.columns().get(i);
      int at = indexOf(column.name());
      if (at >= 0) {
        if (hasTypes) {
          announce(column, at == i);
          requireSameType("column", columns.get(at), column);
          declared.add(column.name());
        }
        columns.set(at, merged(columns.get(at), column, own.isIdentity(column.name())));
      } else if (hasTypes) {
        columns.add(column);
      } else {
        throw ColumnErrors.undefined(column.name());
      }
    }
    if (!withTwoDefaults.isEmpty()) {
      String name = withTwoDefaults.iterator().next();
      throw columns.get(indexOf(name)).isGenerated()
          ? invalid("column \"" + name + "\" inherits conflicting generation expressions")
          : invalid("column \"" + name + "\" inherits conflicting default values")
              .withHint("To resolve the conflict, specify a default explicitly.");
    }
    NewColumns.checkCount(columns.size());
    return IntStream.range(0, columns.size())
        .mapToObj(i -> columns.get(i).withNumber(i + 1))
        .toList();
  }

  private void announce(ColumnEntry column, boolean isInPlace) {
    String merging = "merging column \"" + column.name() + "\" with inherited definition";
    session.notice(
        isInPlace
            ? Notice.notice(merging)
            : Notice.notice("moving and " + merging)
                .withDetail(
                    "User-specified column moved to the position of the inherited column."));
  }

  private ColumnEntry merged(ColumnEntry inherited, ColumnEntry own, boolean isIdentity) {
    String name = own.name();
    if (inherited.isGenerated() && own.isGenerated()) {
      throw invalid("child column \"" + name + "\" specifies generation expression")
          .withHint(
              "Omit the generation expression in the definition of the child table column to"
                  + " inherit the generation expression from the parent table.");
    }
    if (inherited.isGenerated() && (own.defaultSql() != null || isIdentity)) {
      throw invalid(
          "column \"%s\" inherits from generated column but specifies %s"
              .formatted(name, isIdentity ? "identity" : "default"));
    }
    ColumnEntry merged = inherited.withNotNull(inherited.isNotNull() || own.isNotNull());
    if (own.defaultSql() == null && !isIdentity) {
      return merged;
    }
    withTwoDefaults.remove(name);
    return own.isGenerated()
        ? merged.asGenerated(own.defaultSql())
        : merged.withDefault(own.defaultSql());
  }

  private int indexOf(String name) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equals(name)) {
        return i;
      }
    }
    return -1;
  }

  private void requireSameType(String noun, ColumnEntry first, ColumnEntry second) {
    if (!InheritanceCommands.isSameType(first, second)) {
      throw OrreryException.of(
              SqlState.DATATYPE_MISMATCH, "%s \"%s\" has a type conflict", noun, first.name())
          .withDetail(typeName(first) + " versus " + typeName(second));
    }
    if (first.collationOid() != second.collationOid()) {
      throw OrreryException.of(
              SqlState.COLLATION_MISMATCH, "%s \"%s\" has a collation conflict", noun, first.name())
          .withDetail(
              "\""
                  + ColumnCollations.entry(session.catalog(), first.collationOid()).name()
                  + "\" versus \""
                  + ColumnCollations.entry(session.catalog(), second.collationOid()).name()
                  + "\"");
    }
  }

  private String typeName(ColumnEntry column) {
    return TypeNames.format(
        TableDefinition.declared(session.catalog(), column), column.declaredTypmod());
  }

  private static OrreryException invalid(String message) {
    return OrreryException.of(SqlState.INVALID_COLUMN_DEFINITION, "%s", message);
  }
}
