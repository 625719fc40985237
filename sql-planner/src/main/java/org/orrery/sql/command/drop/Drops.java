package org.orrery.sql.command.drop;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Dependencies;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.IndexLookups;
import org.orrery.sql.catalog.InheritanceEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.Removal;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.job.JobStore;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.routine.event.EventTriggers;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TypeChange;
import org.orrery.sql.timeseries.chunk.ChunkRemoval;
import org.orrery.sql.timeseries.chunk.ChunkSchemas;
import org.orrery.sql.timeseries.columnstore.ColumnstoreOptions;
import org.orrery.storage.api.lock.LockMode;

/** The one way to drop objects: asks what else must go, locks it, refuses or tells, and removes. */
public final class Drops {

  /** Objects that a message lists before it only counts them. */
  private static final int LISTED_MAX = 100;

  private final SessionAccess session;

  private final boolean keepsJobs;

  public Drops(SessionAccess session) {
    this(session, false);
  }

  /** With {@code keepsJobs}, the jobs that name a dropped routine stay. */
  public Drops(SessionAccess session, boolean keepsJobs) {
    this.session = session;
    this.keepsJobs = keepsJobs;
  }

  /**
   * Drops objects, which the caller has the right to drop.
   *
   * @throws OrreryException {@code 2BP01} when one is a piece of another object, or when other
   *     objects need one and not {@code isCascade}
   */
  public void drop(Collection<ObjectAddress> named, boolean isCascade) {
    remove(announced(named, isCascade), true);
  }

  /**
   * As {@link #drop}, but the values of tables' columns can be read until the returned step has
   * run. All else goes at once, such as the constraints and indexes of these columns.
   */
  public Runnable dropColumnsLater(Collection<ObjectAddress> named, boolean isCascade) {
    List<ObjectAddress> objects = announced(named, isCascade);
    Map<Boolean, List<ObjectAddress>> byLate =
        objects.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> isOfTable(each) && !objects.contains(each.whole())));
    remove(Objects.requireNonNull(byLate.get(false)), true);
    List<ObjectAddress> columns = Objects.requireNonNull(byLate.get(true));
    return () -> remove(columns.stream().filter(this::isOfTable).toList(), true);
  }

  /** Whether an object is a column that a table still has. */
  private boolean isOfTable(ObjectAddress object) {
    return object.isColumn()
        && session.catalog().relation(object.oid()) instanceof TableEntry table
        && table.columns().stream().anyMatch(each -> each.number() == object.part());
  }

  /** All that goes with some objects, once it is locked, allowed and told. */
  private List<ObjectAddress> announced(Collection<ObjectAddress> named, boolean isCascade) {
    Cascade cascade = locked(() -> named);
    var names = new ObjectDescriptions(session);
    Cascade.Piece piece = cascade.piece();
    if (piece != null) {
      throw Cascade.required(names.of(piece.object()), names.of(piece.whole()));
    }
    // Chunks are not entries, so the graph does not know which of them a schema holds.
    List<ChunkRelation> housed = ChunkSchemas.housed(session, cascade.objects());
    List<ObjectAddress> chunks = Each.mapped(housed, each -> ObjectAddress.relation(each.oid()));
    if (!isCascade && !(cascade.needing().isEmpty() && housed.isEmpty())) {
      throw stillNeeded(named, cascade.needing(), housed, names);
    }
    if (!housed.isEmpty()) {
      cascade = locked(() -> Stream.concat(named.stream(), chunks.stream()).toList());
    }
    announce(
        Stream.concat(cascade.needing().stream().map(Cascade.Target::object), chunks.stream())
            .map(names::of)
            .toList());
    EventTriggers.of(session).dropping(cascade, named);
    return cascade.objects();
  }

  /** Drops what a question to the catalog finds; it is asked again after a wait for a lock. */
  public void dropFound(Supplier<Collection<ObjectAddress>> question, boolean isCascade) {
    Cascade _ = locked(question);
    drop(question.get(), isCascade);
  }

  /** Drops the objects that entries stand for; throws as {@link #drop}. */
  public void dropEntries(Collection<? extends CatalogEntry> named, boolean isCascade) {
    drop(named.stream().map(ObjectAddress::of).toList(), isCascade);
  }

  /** Drops an object with all that needs it, and tells nobody. */
  public void dropSilently(ObjectAddress object) {
    Cascade cascade = locked(() -> List.of(object));
    EventTriggers.of(session).dropping(cascade, List.of());
    remove(cascade.objects(), false);
  }

  /** Drops the session's temporary objects with all that needs them. */
  public void dropTemporary() {
    SchemaEntry own = session.temporaryTables().schema();
    if (own == null) {
      return;
    }
    if (TemporaryObjects.isNeededByRows(session.catalog(), own)) {
      dropSilently(ObjectAddress.of(own));
    } else {
      CatalogValue catalog = session.catalog();
      var removal =
          new Removal(catalog, new Cascade(catalog, List.of(ObjectAddress.of(own))).objects());
      for (CatalogEntry entry : removal.removed()) {
        if (entry instanceof RoutineEntry routine) {
          new JobStore(session).deleteUsing(routine);
        }
      }
      session.apply(removal.change());
    }
  }

  /**
   * Locks the table that routes rows to a partition, before the partition is locked and dropped.
   */
  public void lockParent(TableEntry table) {
    InheritanceEntry inheritance = session.catalog().inheritance(table.oid());
    if (inheritance != null && inheritance.bound() != null) {
      session.lock(
          TableTree.table(session.catalog(), inheritance.parents().getFirst()),
          LockMode.ACCESS_EXCLUSIVE);
    }
  }

  /** What goes with objects. The catalog may move on while a lock is waited for. */
  private Cascade locked(Supplier<Collection<ObjectAddress>> named) {
    Set<Integer> locked = new HashSet<>();
    while (true) {
      CatalogValue catalog = session.catalog();
      var cascade = new Cascade(catalog, named.get());
      boolean isComplete = true;
      var removal = new Removal(catalog, cascade.objects());
      for (CatalogEntry entry : removal.removed()) {
        if (entry instanceof TableEntry table) {
          lockParent(table);
        }
      }
      for (Relation relation : removal.relations()) {
        if (locked.add(relation.oid())) {
          session.lock(relation, LockMode.ACCESS_EXCLUSIVE);
          isComplete = false;
        }
      }
      if (isComplete || session.catalog().equals(catalog)) {
        return cascade;
      }
    }
  }

  private static OrreryException stillNeeded(
      Collection<ObjectAddress> named,
      List<Cascade.Target> needing,
      List<ChunkRelation> housed,
      ObjectDescriptions names) {
    var lines = new ArrayList<String>();
    needing.forEach(
        each -> lines.add(names.of(each.object()) + " depends on " + names.of(each.cause())));
    housed.forEach(
        each ->
            lines.add(
                names.of(ObjectAddress.relation(each.oid()))
                    + " depends on schema "
                    + each.schemaName()));
    boolean isOne = named.size() == 1;
    return OrreryException.of(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop %s because other objects depend on %s",
            isOne ? names.of(named.iterator().next()) : "desired object(s)",
            isOne ? "it" : "them")
        .withDetail(listed(lines))
        .withHint("Use DROP ... CASCADE to drop the dependent objects too.");
  }

  /** The lines of a detail; those beyond a hundred are counted. */
  private static String listed(List<String> lines) {
    int more = lines.size() - LISTED_MAX;
    return more <= 0
        ? String.join("\n", lines)
        : "%s\nand %d other object%s (see server log for list)"
            .formatted(String.join("\n", lines.subList(0, LISTED_MAX)), more, more == 1 ? "" : "s");
  }

  private void announce(List<String> dropped) {
    List<String> lines = dropped.stream().map("drop cascades to "::concat).toList();
    if (lines.size() == 1) {
      session.notice(Notice.notice(lines.getFirst()));
    } else if (lines.size() > 1) {
      session.notice(
          Notice.notice("drop cascades to " + lines.size() + " other objects")
              .withDetail(listed(lines)));
    }
  }

  private void remove(List<ObjectAddress> objects, boolean isAnnounced) {
    CatalogValue catalog = session.catalog();
    var removal = new Removal(catalog, objects);
    for (ObjectAddress object : objects) {
      if (removal.leavesHolder(object)) {
        requireRemovable(object);
      }
    }
    for (CatalogEntry entry : removal.removed()) {
      if (entry instanceof TableEntry table) {
        PendingWork.requireNone(session, table, "DROP TABLE");
      }
    }
    List<ChunkRelation> chunks = chunksAlone(objects, removal);
    ChunkRemoval.releaseKeys(session, chunks, removal.removed());
    List<Integer> types =
        objects.stream()
            .filter(ObjectAddress::isColumn)
            .map(catalog.dependencies()::typeWith)
            .toList();
    var fields = new TypeChange(session, types);
    if (fields.prepare(removal::change)) {
      removal = new Removal(session.catalog(), objects);
    }
    CatalogChange change = removal.change();
    for (CatalogEntry entry : removal.removed()) {
      if (isAnnounced) {
        announce(AggregateChanges.chunksOf(session, entry));
      }
      forget(entry, change);
    }
    chunks.forEach(chunk -> ChunkRemoval.drop(session, chunk, change));
    if (!chunks.isEmpty()
        || !removal.removed().isEmpty()
        || Each.any(objects, removal::leavesHolder)) {
      fields.apply(change);
    }
    ChunkRemoval.dropped(session, chunks);
    for (CatalogEntry entry : removal.removed()) {
      if (entry instanceof SchemaEntry schema) {
        ChunkSchemas.leave(session, schema.name());
      }
    }
  }

  /** The chunks that go while their hypertables stay. */
  private List<ChunkRelation> chunksAlone(List<ObjectAddress> objects, Removal removal) {
    var chunks = new ArrayList<ChunkRelation>();
    for (ObjectAddress object : objects) {
      if (object.equals(ObjectAddress.relation(object.oid()))
          && session.catalog().relation(object.oid()) instanceof ChunkRelation chunk
          && removal.removed().stream()
              .noneMatch(
                  each -> each instanceof TableEntry table && table.oid() == chunk.table().oid())) {
        chunks.add(chunk);
      }
    }
    return chunks;
  }

  /** Refuses to take from a table or type what its stored rows cannot do without. */
  private void requireRemovable(ObjectAddress object) {
    Dependencies graph = session.catalog().dependencies();
    CatalogEntry holder = graph.holder(object);
    if (object.classOid() == SystemClasses.PG_PARTITIONED_TABLE) {
      throw OrreryException.notSupported(
          "dropping a function that a hypertable is partitioned by is not supported");
    }
    if (object.isColumn() && holder instanceof TableEntry table) {
      requireNoDimension(table, table.column(object.part()));
    }
  }

  /** Refuses to drop a column that a hypertable cuts or orders its rows by. */
  public static void requireNoDimension(TableEntry table, ColumnEntry column) {
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable != null && hypertable.isPartitionedBy(column.number())) {
      throw OrreryException.of(
              SqlState.INVALID_TABLE_DEFINITION, "cannot drop column named in partition key")
          .withDetail(
              "Cannot drop column that is a hypertable partitioning (space or time) dimension.");
    }
    OrreryException refused = ColumnstoreOptions.droppingRefused(table, column);
    if (refused != null) {
      throw refused;
    }
  }

  /** Removes what is kept about an entry outside the catalog. */
  private void forget(CatalogEntry entry, CatalogChange change) {
    switch (entry) {
      case TableEntry table when table.hypertable() != null -> {
        new JobStore(session).deleteOf(table.hypertable().id());
        new AggregateChanges(session).dropped(table);
      }
      case IndexEntry index -> {
        if (session.catalog().relation(index.tableOid()) instanceof TableEntry table
            && !change.removes(table)) {
          IndexLookups.of(table, index)
              .forEach(each -> session.tables().dropIndex(table.storageId(), each));
        }
      }
      case RoutineEntry routine when !keepsJobs -> new JobStore(session).deleteUsing(routine);
      default -> {
        // The catalog has all that is known of the others.
      }
    }
  }
}
