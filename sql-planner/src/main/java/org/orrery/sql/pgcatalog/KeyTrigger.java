package org.orrery.sql.pgcatalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ForeignKeyEntry.Action;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.catalog.TriggerEntry.Event;
import org.orrery.sql.inheritance.ReferencedParts;

/**
 * One of the internal triggers by which PostgreSQL keeps a foreign key: two on the referenced table
 * and two on the referencing table. Orrery checks keys itself, and derives these for the catalogs.
 * A trigger's OID is its key's OID with the trigger's number in the bits from 28 on.
 *
 * @param isReferenced whether it is on the referenced table
 */
public record KeyTrigger(ForeignKeyEntry key, boolean isReferenced, Event event) {

  private static final int KEY_OID_BITS = 28;

  /** The triggers of a key. The parts that partitions have of a key have one side's triggers. */
  private static List<KeyTrigger> of(Catalog catalog, ForeignKeyEntry key) {
    var triggers = new ArrayList<KeyTrigger>();
    if (key.oid() >>> KEY_OID_BITS != 0) {
      return triggers;
    }
    boolean isPart = ReferencedParts.isPart(catalog, key);
    if (isPart || catalog.inheritance(key.oid()) == null) {
      triggers.add(new KeyTrigger(key, true, Event.DELETE));
      triggers.add(new KeyTrigger(key, true, Event.UPDATE));
    }
    if (!isPart) {
      triggers.add(new KeyTrigger(key, false, Event.INSERT));
      triggers.add(new KeyTrigger(key, false, Event.UPDATE));
    }
    return triggers;
  }

  /** The triggers of all keys. */
  public static List<KeyTrigger> all(Catalog catalog) {
    return all(catalog, _ -> true);
  }

  /** The triggers that are on some tables. */
  public static List<KeyTrigger> all(Catalog catalog, IntPredicate isWantedTable) {
    var triggers = new ArrayList<KeyTrigger>();
    for (ForeignKeyEntry key : catalog.foreignKeys()) {
      if (isWantedTable.test(key.tableOid()) || isWantedTable.test(key.referencedOid())) {
        for (KeyTrigger each : of(catalog, key)) {
          if (isWantedTable.test(each.tableOid())) {
            triggers.add(each);
          }
        }
      }
    }
    return triggers;
  }

  /** The trigger of an OID, or null. */
  public static @Nullable KeyTrigger find(Catalog catalog, int oid) {
    ForeignKeyEntry key = catalog.foreignKey(oid & ((1 << KEY_OID_BITS) - 1));
    return key == null
        ? null
        : of(catalog, key).stream().filter(each -> each.oid() == oid).findAny().orElse(null);
  }

  /** The trigger of a name on a table, or null. */
  public static @Nullable KeyTrigger find(Catalog catalog, int tableOid, String name) {
    return Stream.concat(
            catalog.referencing(tableOid).stream(), catalog.foreignKeys(tableOid).stream())
        .flatMap(key -> of(catalog, key).stream())
        .filter(each -> each.tableOid() == tableOid && each.name().equals(name))
        .findAny()
        .orElse(null);
  }

  /** The trigger's OID. */
  public int oid() {
    return oidIn(key.oid());
  }

  private int oidIn(int keyOid) {
    // From 4 on all OIDs have ten digits, so the names sort as PostgreSQL's do.
    int number = (isReferenced ? 4 : 6) + (event == Event.UPDATE ? 1 : 0);
    return keyOid | (number << KEY_OID_BITS);
  }

  /** The trigger's name. */
  public String name() {
    return "RI_ConstraintTrigger_" + (isReferenced ? "a_" : "c_") + oid();
  }

  /** The table that the trigger is on. */
  public int tableOid() {
    return isReferenced ? key.referencedOid() : key.tableOid();
  }

  /** The trigger as a user's constraint trigger would be kept. */
  public TriggerEntry entry(Catalog catalog) {
    Action action = event == Event.UPDATE ? key.onUpdate() : key.onDelete();
    boolean mayWait = !isReferenced || action == Action.NO_ACTION;
    String function =
        "RI_FKey_"
            + (isReferenced ? action.sql().replace(" ", "").toLowerCase(Locale.ROOT) : "check")
            + "_"
            + event.name().substring(0, 3).toLowerCase(Locale.ROOT);
    InheritanceEntry inherited = catalog.inheritance(key.oid());
    return new TriggerEntry(
        oid(),
        name(),
        tableOid(),
        UncallableFunctions.oid(function),
        TriggerEntry.Timing.AFTER,
        true,
        Set.of(event),
        List.of(),
        null,
        List.of(),
        (key.disabledSides() & ForeignKeyEntry.side(isReferenced)) == 0 ? 'O' : 'D',
        null,
        null,
        new TriggerEntry.Constraint(
            isReferenced ? key.tableOid() : key.referencedOid(),
            mayWait && key.isDeferrable(),
            mayWait && key.isDeferred(),
            null),
        inherited == null || inherited.parents().isEmpty()
            ? 0
            : oidIn(inherited.parents().getFirst()));
  }

  /** Whether a trigger fires before the triggers of foreign keys, as the order of names has it. */
  public static boolean isBefore(TriggerEntry trigger) {
    return trigger.name().compareTo("RI_ConstraintTrigger") < 0;
  }
}
