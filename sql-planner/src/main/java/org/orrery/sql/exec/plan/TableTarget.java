package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.storage.api.schema.TableSchema;

/**
 * A table that a statement writes.
 *
 * @param schema the table for storage: the table's columns, then the columns of stored keys
 * @param relationName what messages call it: the table, or a chunk that the statement names
 * @param columnNames names of the table's columns, in the schema's order
 * @param columnTypes types of the table's columns, in the schema's order
 * @param computed what the columns of generated columns and stored keys hold, in their order
 * @param checks CHECK constraints over a row of the table's columns
 * @param keyColumns the places of the columns of unique keys that a foreign key can reference
 * @param keepsKeys whether the statement neither deletes rows nor assigns to these columns; a
 *     trigger may still change them
 * @param watched keys of foreign keys that the statement may change, in the foreign keys' order
 * @param tracked in what ranges of time changes are told of; null for nowhere
 * @param triggered what its triggers depend on; null for a table without
 * @param tree the tables that rows are written to instead; null for this one
 * @param shown how errors show its rows
 */
public record TableTarget(
    TableSchema schema,
    String relationName,
    List<String> columnNames,
    List<SqlType> columnTypes,
    List<Computed> computed,
    List<Check> checks,
    List<Integer> keyColumns,
    boolean keepsKeys,
    List<WatchedKey> watched,
    @Nullable TrackedTime tracked,
    @Nullable Triggered triggered,
    @Nullable TreeTarget tree,
    ShownRow shown) {

  public TableTarget {
    columnNames = List.copyOf(columnNames);
    columnTypes = List.copyOf(columnTypes);
    computed = List.copyOf(computed);
    checks = List.copyOf(checks);
    keyColumns = List.copyOf(keyColumns);
    watched = List.copyOf(watched);
  }

  /**
   * Says that a table has triggers.
   *
   * @param assigned attribute numbers of the columns that UPDATE assigns to
   * @param merged what a MERGE may do; none for other statements
   * @param isInstead whether the triggers write instead of the statement, as a view's triggers do
   * @param isPart whether the statement names another table, so that only triggers for rows fire
   * @param events the writes that a trigger is for
   */
  public record Triggered(
      int relationOid,
      Set<Integer> assigned,
      Set<Modify.Kind> merged,
      boolean isInstead,
      boolean isPart,
      Set<Modify.Kind> events) {
    public Triggered {
      merged = Set.copyOf(merged);
      assigned = Set.copyOf(assigned);
    }
  }

  /** The same table for a write that fires none of its triggers. */
  public TableTarget untriggered() {
    return new TableTarget(
        schema,
        relationName,
        columnNames,
        columnTypes,
        computed,
        checks,
        keyColumns,
        keepsKeys,
        watched,
        tracked,
        null,
        tree,
        shown);
  }

  /** The same table for a write that reports the times of its rows, or none for null. */
  public TableTarget tracking(@Nullable TrackedTime time) {
    return new TableTarget(
        schema,
        relationName,
        columnNames,
        columnTypes,
        computed,
        checks,
        keyColumns,
        keepsKeys,
        watched,
        time,
        triggered,
        tree,
        shown);
  }

  /** The same table with other ways to the values of its computed columns. */
  public TableTarget computing(List<Computed> others) {
    return new TableTarget(
        schema,
        relationName,
        columnNames,
        columnTypes,
        others,
        checks,
        keyColumns,
        keepsKeys,
        watched,
        tracked,
        triggered,
        tree,
        shown);
  }

  /** This table, and those that rows are written to instead. */
  public List<TableTarget> withParts() {
    var all = new ArrayList<>(List.of(this));
    if (tree != null) {
      tree.parts().forEach(part -> all.add(part.target()));
    }
    return all;
  }

  /** Whether one of its triggers is for INSERT, UPDATE or DELETE, as asked. */
  public boolean hasTriggerFor(Modify.Kind event) {
    return triggered != null && triggered.events.contains(event);
  }

  /** Whether it is a view whose triggers write instead of the statement. */
  public boolean isWrittenByTriggers() {
    return triggered != null && triggered.isInstead();
  }

  /** Whether no unique key is computed of the columns. */
  public boolean hasOnlyKeysOfColumns() {
    for (int i = 0; i < schema.uniqueKeys().size(); i++) {
      if (!schema.isOfColumns(schema.uniqueKeys().get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Whether a column of the schema is computed of others, which may change it. */
  public boolean isComputed(int column) {
    for (int i = 0; i < computed.size(); i++) {
      if (computed.get(i).column() == column) {
        return true;
      }
    }
    return false;
  }

  /** The columns that are looked at of rows that go, but for RETURNING: all others stay unread. */
  public Set<Integer> columnsOfDeleted() {
    Set<Integer> columns = new HashSet<>();
    for (int i = 0; hasTriggerFor(Modify.Kind.DELETE) && i < columnTypes.size(); i++) {
      columns.add(i);
    }
    watched.forEach(key -> columns.addAll(key.columns()));
    if (tracked != null) {
      columns.add(tracked.column());
    }
    for (TreeTarget.Part part : tree == null ? List.<TreeTarget.Part>of() : tree.parts()) {
      part.target().columnsOfDeleted().stream()
          .map(part.columns()::get)
          .filter(named -> named >= 0)
          .forEach(columns::add);
    }
    return columns;
  }

  /** Types of all columns of the schema. */
  public List<SqlType> storedTypes() {
    if (computed.isEmpty()) {
      return columnTypes;
    }
    var types = new ArrayList<>(columnTypes);
    for (Computed each : computed) {
      if (each.column() >= columnTypes.size()) {
        types.add(each.type());
      }
    }
    return types;
  }

  /**
   * A column that is computed of the others.
   *
   * @param column its position in the schema; a stored key is behind the table's columns
   * @param type the type of its values
   * @param value over the table's columns, generated ones in place
   * @param isKept whether updated rows keep their values, since the statement assigns to none of
   *     the columns that it reads
   * @param role in whose name it is computed; null for the statement's role
   */
  public record Computed(
      int column, SqlType type, Expr value, boolean isKept, @Nullable OtherRole role) {

    /** The same column for a statement whose updates leave it as it is. */
    public Computed kept() {
      return new Computed(column, type, value, true, role);
    }

    /** The same column, computed in another name. */
    public Computed as(OtherRole other) {
      return new Computed(column, type, value, isKept, other);
    }
  }

  /** Computes values in the name of another role than the statement's. */
  public interface OtherRole {

    /** What the work gives. */
    Vector compute(Supplier<Vector> work);
  }

  /**
   * A CHECK constraint; a row for which it is false is {@code 23514}.
   *
   * @param name its name; null for a domain's NOT NULL, for what makes a row a partition's
   * @param condition over the schema's columns
   * @param domain the domain that has the rule; null for the table's own
   * @param origin where the check comes from
   * @param rows which rows it is for
   */
  public record Check(
      @Nullable String name, Expr condition, @Nullable Domain domain, Origin origin, Rows rows) {

    /** The rows that a check is for. */
    public enum Rows {
      /** All that are written; of constraints. */
      WRITTEN,
      /** New rows. */
      INSERTED,
      /** Rows after they are changed. */
      UPDATED,
      /** Rows before they are changed. */
      TO_UPDATE,
      /** Rows before they are deleted. */
      TO_DELETE,
      /** Rows that are written through a view, once they are stored. */
      SHOWN,
      /** Rows before their partition is looked for; they meet only the bounds of the table. */
      ROUTED
    }

    /** Where a condition comes from. */
    public enum Origin {
      /** A constraint. */
      CONSTRAINT,
      /** A range of the chunk that the statement names. */
      CHUNK,
      /** WITH CHECK OPTION of a view, whose name it has. */
      VIEW,
      /** Row-level security; the name says of which policy and table. */
      POLICY
    }

    /** A constraint. */
    public Check(@Nullable String name, Expr condition, @Nullable Domain domain) {
      this(name, condition, domain, Origin.CONSTRAINT, Rows.WRITTEN);
    }

    /** WITH CHECK OPTION of a view. */
    public static Check ofView(String name, Expr condition) {
      return new Check(name, condition, null, Origin.VIEW, Rows.SHOWN);
    }

    /** A policy, as {@code "p" for table "t"}. */
    public static Check ofPolicy(String name, Expr condition, Rows rows) {
      return new Check(name, condition, null, Origin.POLICY, rows);
    }

    /** A domain's schema and name, and how messages write it. */
    public record Domain(String schema, String name, String shown) {}

    /** That a row is within the bounds of a partition. */
    public static Check ofPartition(Expr condition) {
      return new Check(null, condition, null);
    }

    /** This check for new rows only. */
    public Check forInserted() {
      return new Check(name, condition, domain, origin, Rows.INSERTED);
    }

    /** Whether it says that a row is within the bounds of a partition. */
    public boolean isOfPartition() {
      return name == null && domain == null;
    }

    /** A check that the table declares itself. */
    public Check(String name, Expr condition) {
      this(name, condition, null);
    }

    /** What a value that breaks a domain's rule is answered with. */
    public OrreryException domainError() {
      Domain of = Objects.requireNonNull(domain);
      OrreryException error =
          name == null
              ? OrreryException.of(
                  SqlState.NOT_NULL_VIOLATION, "domain %s does not allow null values", of.shown())
              : OrreryException.of(
                  SqlState.CHECK_VIOLATION,
                  "value for domain %s violates check constraint \"%s\"",
                  of.shown(),
                  name);
      return error.about(ErrorSubject.type(of.schema(), of.name(), name));
    }
  }
}
