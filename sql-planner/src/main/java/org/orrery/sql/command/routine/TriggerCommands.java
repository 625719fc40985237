package org.orrery.sql.command.routine;

import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.AlterTableCommand.TriggerState;
import org.orrery.sql.parser.ast.DdlStatement.CreateTrigger;
import org.orrery.sql.parser.ast.DdlStatement.Drop;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.KeyTrigger;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.privilege.RequiredPrivileges;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.chunk.ChunkEdits;
import org.orrery.storage.api.lock.LockMode;

/** CREATE, ALTER and DROP TRIGGER, and ALTER TABLE … ENABLE and DISABLE TRIGGER. */
public final class TriggerCommands {

  private final SessionAccess session;

  public TriggerCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE [OR REPLACE] [CONSTRAINT] TRIGGER; its tag. */
  public String create(CreateTrigger create) {
    Relation table = Names.relation(session, create.table(), LockMode.SHARE_ROW_EXCLUSIVE);
    add(table, new TriggerDefinition(session, create, table).trigger(), create.orReplace());
    return "CREATE TRIGGER";
  }

  /** Gives a table a trigger, and its partitions copies of a trigger for rows. */
  private void add(Relation table, TriggerEntry wanted, boolean mayReplace) {
    TriggerEntry existing = find(table, wanted.name());
    if (existing != null && !mayReplace) {
      throw duplicate(wanted.name(), table, "already exists");
    }
    if (existing != null && existing.parentOid() != 0 && wanted.parentOid() == 0) {
      throw duplicate(wanted.name(), table, "is an internal or a child trigger");
    }
    if (existing != null && existing.constraint() != null) {
      throw duplicate(wanted.name(), table, "is a constraint trigger");
    }
    int oid = existing == null ? (int) session.tables().catalog().allocateOids(1) : existing.oid();
    TriggerEntry trigger = wanted.on(oid, table.oid(), wanted.columns());
    RoutineEntry function =
        Objects.requireNonNull(session.catalog().routine(trigger.functionOid()));
    put(table, new CatalogChange(session.catalog()).dependOn(function).put(trigger));
    for (TableEntry partition : partitions(table, trigger)) {
      session
          .permissions()
          .check(RequiredPrivileges.of(partition.oid(), Privilege.TRIGGER, List.of()));
      add(partition, copy(trigger, (TableEntry) table, partition), mayReplace);
    }
  }

  private static OrreryException duplicate(String name, Relation table, String fault) {
    return OrreryException.of(
        SqlState.DUPLICATE_OBJECT,
        "trigger \"%s\" for relation \"%s\" %s",
        name,
        table.name(),
        fault);
  }

  /** The partitions of a table that have copies of a trigger, locked. */
  private List<TableEntry> partitions(Relation table, TriggerEntry trigger) {
    if (!trigger.isForEachRow()
        || !(table instanceof TableEntry parent)
        || !TableTree.isPartitioned(session.catalog(), parent)) {
      return List.of();
    }
    return session.lockAll(
        catalog -> TableTree.children(catalog, parent), LockMode.SHARE_ROW_EXCLUSIVE);
  }

  private static TriggerEntry copy(TriggerEntry trigger, TableEntry parent, TableEntry partition) {
    List<Integer> columns =
        trigger.columns().stream()
            .map(
                number ->
                    Objects.requireNonNull(partition.column(parent.column(number).name())).number())
            .toList();
    return trigger.on(0, partition.oid(), columns).withParent(trigger.oid());
  }

  /** Gives a new partition or child what its parent's triggers ask of it. */
  public void inherit(TableEntry parent, TableEntry child) {
    boolean isPartition = TableTree.isPartitioned(session.catalog(), parent);
    for (TriggerEntry own : session.catalog().triggers(child.oid())) {
      if (own.isForEachRow() && own.hasTransitions()) {
        throw OrreryException.notSupported(
                "trigger \"%s\" prevents table \"%s\" from becoming %s",
                own.name(), child.name(), isPartition ? "a partition" : "an inheritance child")
            .withDetail(
                "ROW triggers with transition tables are not supported "
                    + (isPartition ? "on partitions." : "in inheritance hierarchies."));
      }
    }
    for (TriggerEntry trigger : session.catalog().triggers(parent.oid())) {
      if (isPartition && trigger.isForEachRow()) {
        add(child, copy(trigger, parent, child), false);
      }
    }
  }

  /**
   * Takes from a detached partition, and from its own partitions, the copies of its parent's
   * triggers.
   */
  public void disinherit(TableEntry partition) {
    for (TriggerEntry trigger : session.catalog().triggers(partition.oid())) {
      if (trigger.parentOid() != 0) {
        put(partition, new CatalogChange(session.catalog()).put(trigger.withParent(0)));
        new Drops(session).dropSilently(ObjectAddress.of(trigger));
      }
    }
  }

  /** Changes a trigger, and its copies in the partitions of its table. */
  private void change(
      Relation table,
      TriggerEntry trigger,
      BiFunction<Relation, TriggerEntry, TriggerEntry> how,
      boolean isOnly) {
    put(table, new CatalogChange(session.catalog()).put(how.apply(table, trigger)));
    for (TableEntry partition : isOnly ? List.<TableEntry>of() : partitions(table, trigger)) {
      for (TriggerEntry copy : session.catalog().triggers(partition.oid())) {
        if (copy.parentOid() == trigger.oid()) {
          change(partition, copy, how, false);
        }
      }
    }
  }

  /** Plans of others that know the table without its triggers are made again. */
  private void put(Relation table, CatalogChange change) {
    if (session.catalog().relation(table.oid()) instanceof TableEntry entry) {
      change.put(entry.nextVersion());
    } else if (table instanceof ChunkRelation chunk) {
      new ChunkEdits(session).guard(chunk, change);
    }
    session.apply(change);
  }

  private @Nullable TriggerEntry find(Relation table, String name) {
    for (TriggerEntry trigger : session.catalog().triggers(table.oid())) {
      if (trigger.name().equals(name)) {
        return trigger;
      }
    }
    return null;
  }

  /**
   * The trigger that a command names with its table.
   *
   * @throws OrreryException {@code 42704} when there is none
   */
  public TriggerEntry existing(ObjectReference reference) {
    QualifiedName name = reference.table();
    if (name == null) {
      throw Invariant.broken("a trigger without a table");
    }
    Relation table = Names.relation(session, name, LockMode.SHARE_UPDATE_EXCLUSIVE);
    TriggerEntry trigger = find(table, reference.name().name());
    if (trigger == null) {
      throw missing(reference.name().name(), table);
    }
    return trigger;
  }

  private static OrreryException missing(String name, Relation table) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT,
        "trigger \"%s\" for table \"%s\" does not exist",
        name,
        table.name());
  }

  /** DROP TRIGGER; its tag. */
  public String drop(Drop drop) {
    for (ObjectReference reference : drop.objects()) {
      QualifiedName name = reference.table();
      if (name == null) {
        throw Invariant.broken("a trigger without a table");
      }
      if (drop.ifExists() && Names.find(session, name) == null) {
        String schema = name.schema();
        notice(
            schema != null && session.catalog().schema(schema) == null && !schema.equals("pg_temp")
                ? "schema \"" + schema + "\" does not exist, skipping"
                : "relation \"" + name.display() + "\" does not exist, skipping");
        continue;
      }
      Relation table = Names.relation(session, name, LockMode.ACCESS_EXCLUSIVE);
      TriggerEntry trigger = find(table, reference.name().name());
      KeyTrigger ofKey = KeyTrigger.find(session.catalog(), table.oid(), reference.name().name());
      if (ofKey != null) {
        var described = new ObjectDescriptions(session);
        throw Cascade.required(
            "trigger " + ofKey.name() + " on " + described.of(ObjectAddress.relation(table.oid())),
            described.of(ObjectAddress.of(ofKey.key())));
      } else if (trigger != null) {
        session.permissions().requireOwner(SecuredObject.of(session.catalog(), table).asRelation());
        new Drops(session).dropEntries(List.of(trigger), drop.cascade());
        put(table, new CatalogChange(session.catalog()));
      } else if (drop.ifExists()) {
        notice(
            "trigger \""
                + reference.name().name()
                + "\" for relation \""
                + name.display()
                + "\" does not exist, skipping");
      } else {
        throw missing(reference.name().name(), table);
      }
    }
    return "DROP TRIGGER";
  }

  private void notice(String message) {
    session.notice(Notice.notice(message));
  }

  /** ALTER TRIGGER … RENAME TO; its tag. */
  public String rename(AlterStatement.RenameObject rename) {
    QualifiedName name = rename.object().table();
    if (name == null) {
      throw Invariant.broken("a trigger without a table");
    }
    Relation table = Names.relation(session, name, LockMode.ACCESS_EXCLUSIVE);
    TriggerEntry trigger = find(table, rename.object().name().name());
    if (trigger == null) {
      throw missing(rename.object().name().name(), table);
    }
    session.permissions().requireOwner(table);
    if (trigger.parentOid() != 0 && table instanceof TableEntry partition) {
      throw OrreryException.notSupported(
              "cannot rename trigger \"%s\" on table \"%s\"", trigger.name(), table.name())
          .withHint(
              "Rename the trigger on the partitioned table \""
                  + TableTree.parents(session.catalog(), partition).getFirst().name()
                  + "\" instead.");
    }
    change(
        table,
        trigger,
        (owner, each) -> {
          if (!each.name().equals(rename.newName()) && find(owner, rename.newName()) != null) {
            throw duplicate(rename.newName(), owner, "already exists");
          }
          return each.withName(rename.newName());
        },
        false);
    return "ALTER TRIGGER";
  }

  /** ALTER TABLE … ENABLE or DISABLE TRIGGER. */
  public void setState(TableEntry table, TriggerState state, boolean isOnly) {
    char enabled = state.firing().code();
    String name = state.name();
    if (name != null && find(table, name) == null) {
      KeyTrigger ofKey = KeyTrigger.find(session.catalog(), table.oid(), name);
      if (ofKey == null) {
        throw missing(name, table);
      }
      setSide(ofKey, enabled == 'D');
    }
    for (TriggerEntry trigger : session.catalog().triggers(table.oid())) {
      if (name == null || name.equals(trigger.name())) {
        change(table, trigger, (_, each) -> each.withEnabled(enabled), isOnly);
      }
    }
    if (name == null && !state.userOnly()) {
      setForeignKeys(table, enabled == 'D');
    }
  }

  /** ALL includes the triggers by which PostgreSQL keeps foreign keys. */
  private void setForeignKeys(TableEntry table, boolean isDisabled) {
    for (ForeignKeyEntry key : session.catalog().foreignKeys(table.oid())) {
      setSide(new KeyTrigger(key, false, TriggerEntry.Event.INSERT), isDisabled);
    }
    for (ForeignKeyEntry key : session.catalog().referencing(table.oid())) {
      setSide(new KeyTrigger(key, true, TriggerEntry.Event.DELETE), isDisabled);
    }
  }

  /** The two triggers that a key has on a table are switched together, and by superusers only. */
  private void setSide(KeyTrigger trigger, boolean isDisabled) {
    if (!session.permissions().role().isSuperuser()) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: \"%s\" is a system trigger",
          trigger.name());
    }
    session.put(trigger.key().withDisabled(trigger.isReferenced(), isDisabled));
  }
}
