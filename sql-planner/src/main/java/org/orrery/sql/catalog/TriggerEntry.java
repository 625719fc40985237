package org.orrery.sql.catalog;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A trigger of a table or view.
 *
 * @param events for what it fires
 * @param columns attribute numbers of UPDATE OF; none for any
 * @param whenSql condition over OLD and NEW; null for none
 * @param arguments what its function finds in {@code TG_ARGV}
 * @param enabled {@code pg_trigger.tgenabled}: O, D (disabled), R (replica), A (always)
 * @param oldTable name of the statement's former rows; null for none
 * @param newTable name of the statement's new rows; null for none
 * @param constraint what makes it a constraint trigger; null for others
 * @param parentOid the partitioned table's trigger that it is a copy of; 0 for none
 */
public record TriggerEntry(
    int oid,
    String name,
    int tableOid,
    int functionOid,
    Timing timing,
    boolean isForEachRow,
    Set<Event> events,
    List<Integer> columns,
    @Nullable String whenSql,
    List<String> arguments,
    char enabled,
    @Nullable String oldTable,
    @Nullable String newTable,
    @Nullable Constraint constraint,
    int parentOid)
    implements CatalogEntry {

  /** The bit of FOR EACH ROW in {@code pg_trigger.tgtype}. */
  static final int ROW = 1;

  public TriggerEntry {
    events = Set.copyOf(events);
    columns = List.copyOf(columns);
    arguments = List.copyOf(arguments);
  }

  /** When it fires. */
  public enum Timing {
    BEFORE(2),
    AFTER(0),
    INSTEAD_OF(64);

    private final int bit;

    Timing(int bit) {
      this.bit = bit;
    }

    /** Its bit in {@code pg_trigger.tgtype}. */
    public int bit() {
      return bit;
    }

    /** As SQL writes it. */
    public String sql() {
      return name().replace('_', ' ');
    }
  }

  /** What it fires for, in the order in which PostgreSQL shows them. */
  public enum Event {
    INSERT(4),
    DELETE(8),
    UPDATE(16),
    TRUNCATE(32);

    private final int bit;

    Event(int bit) {
      this.bit = bit;
    }

    /** Its bit in {@code pg_trigger.tgtype}. */
    public int bit() {
      return bit;
    }
  }

  /**
   * A constraint trigger's own.
   *
   * @param referencedOid the table of FROM; 0 for none
   * @param name of the constraint once it or the trigger has been renamed; null for the trigger's
   */
  public record Constraint(
      int referencedOid, boolean isDeferrable, boolean isDeferred, @Nullable String name) {}

  /**
   * The name of a constraint trigger's constraint, which has the trigger's OID; null for others.
   */
  public @Nullable String constraintName() {
    return constraint == null ? null : Objects.requireNonNullElse(constraint.name, name);
  }

  /** A copy whose constraint, if it has one, has another name. */
  public TriggerEntry withConstraintName(@Nullable String newName) {
    var copy = new Copy();
    copy.constraint =
        constraint == null
            ? null
            : new Constraint(
                constraint.referencedOid, constraint.isDeferrable, constraint.isDeferred, newName);
    return copy.build();
  }

  /** {@code pg_trigger.tgtype}. */
  public int type() {
    int type = (isForEachRow ? ROW : 0) | timing.bit();
    for (Event event : events) {
      type |= event.bit();
    }
    return type;
  }

  /** A copy under another name; its constraint keeps the name that it has. */
  public TriggerEntry withName(String newName) {
    var copy = new Copy();
    copy.name = newName;
    return copy.build().withConstraintName(constraintName());
  }

  /** A copy that is enabled in another way. */
  public TriggerEntry withEnabled(char newEnabled) {
    var copy = new Copy();
    copy.enabled = newEnabled;
    return copy.build();
  }

  /** This trigger under another OID, on another relation whose columns may have other numbers. */
  public TriggerEntry on(int newOid, int relationOid, List<Integer> newColumns) {
    var copy = new Copy();
    copy.oid = newOid;
    copy.tableOid = relationOid;
    copy.columns = newColumns;
    return copy.build();
  }

  /** A copy with its condition written otherwise. */
  TriggerEntry withCondition(String newSql) {
    var copy = new Copy();
    copy.whenSql = newSql;
    return copy.build();
  }

  /** A copy that is derived from another trigger. */
  public TriggerEntry withParent(int newParentOid) {
    var copy = new Copy();
    copy.parentOid = newParentOid;
    return copy.build();
  }

  /** Whether it has a transition table. */
  public boolean hasTransitions() {
    return oldTable != null || newTable != null;
  }

  /** The components, of which a method changes some before it builds the copy. */
  private final class Copy {
    int oid = TriggerEntry.this.oid;
    String name = TriggerEntry.this.name;
    int tableOid = TriggerEntry.this.tableOid;
    int functionOid = TriggerEntry.this.functionOid;
    Timing timing = TriggerEntry.this.timing;
    boolean isForEachRow = TriggerEntry.this.isForEachRow;
    Set<Event> events = TriggerEntry.this.events;
    List<Integer> columns = TriggerEntry.this.columns;
    @Nullable String whenSql = TriggerEntry.this.whenSql;
    List<String> arguments = TriggerEntry.this.arguments;
    char enabled = TriggerEntry.this.enabled;
    @Nullable String oldTable = TriggerEntry.this.oldTable;
    @Nullable String newTable = TriggerEntry.this.newTable;
    @Nullable Constraint constraint = TriggerEntry.this.constraint;
    int parentOid = TriggerEntry.this.parentOid;

    TriggerEntry build() {
      return new TriggerEntry(
          oid,
          name,
          tableOid,
          functionOid,
          timing,
          isForEachRow,
          events,
          columns,
          whenSql,
          arguments,
          enabled,
          oldTable,
          newTable,
          constraint,
          parentOid);
    }
  }
}
