package org.orrery.sql.timeseries.chunk;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkObjects;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemIndexes;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.storage.api.lock.LockMode;

/**
 * Gives one chunk things of its own: a name, indexes, settings. The caller has locked the chunk.
 */
public final class ChunkEdits {

  private final SessionAccess session;

  public ChunkEdits(SessionAccess session) {
    this.session = session;
  }

  /** A change that may put entries under a chunk's OID; they will go with the chunk. */
  public CatalogChange change(ChunkRelation chunk) {
    return new CatalogChange(session.catalog()).put(ChunkEntry.of(session.catalog(), chunk));
  }

  /** Completes a change that gives a chunk a trigger or key, which its hypertable's writes obey. */
  public void guard(ChunkRelation chunk, CatalogChange change) {
    session.lock(chunk.table(), LockMode.SHARE_ROW_EXCLUSIVE);
    change.put(ChunkEntry.of(session.catalog(), chunk));
    if (session.catalog().relation(chunk.table().oid()) instanceof TableEntry table) {
      change.put(table.nextVersion());
    }
  }

  /** Adds an index to one chunk. Scans need none: every block knows the ranges of its values. */
  public void add(ChunkRelation chunk, IndexEntry index) {
    CatalogChange change = change(chunk).put(ChunkIndexes.checked(index));
    if (index.isUnique()) {
      guard(chunk, change);
    }
    session.apply(change);
    if (index.isUnique()) {
      new RowChecks(session).unique(chunk.described(), index);
    }
  }

  /**
   * Gives a new chunk copies of what another chunk has alone: privileges, comments, settings, valid
   * indexes and triggers.
   */
  public void copyOwn(ChunkRelation from, ChunkRelation to) {
    CatalogChange facts = change(to);
    ChunkObjects.copiedTo(session.catalog(), from.oid(), to.oid()).forEach(facts::put);
    session.apply(facts);
    StorageSettingsEntry settings = session.catalog().storageSettings(from.oid());
    for (IndexEntry index : session.catalog().indexes(from.oid())) {
      IndexEntry copy = index.isInvalid() ? null : copyIndex(from, index, to);
      if (copy != null && settings != null && settings.clusterIndex() == index.oid()) {
        cluster(to, copy);
      }
    }
    for (TriggerEntry trigger : session.catalog().triggers(from.oid())) {
      CatalogChange change =
          change(to)
              .dependOn(Objects.requireNonNull(session.catalog().routine(trigger.functionOid())))
              .put(trigger.on(newOid(), to.oid(), trigger.columns()));
      guard(to, change);
      session.apply(change);
    }
  }

  /** The counterpart of an index in another chunk, which is made unless the hypertable gives it. */
  private @Nullable IndexEntry copyIndex(ChunkRelation from, IndexEntry index, ChunkRelation to) {
    IndexEntry whole = ChunkIndexes.whole(session.catalog(), from, index);
    if (whole != null) {
      return ChunkIndexes.part(session.catalog(), to, whole.oid());
    }
    String name =
        Names.choose(
            to.name(),
            index.name(),
            "idx",
            each -> Names.isTaken(session.catalog(), to.schemaOid(), each));
    IndexEntry copy = ChunkIndexes.copy(index, newOid(), to.oid()).withPlace(to.schemaOid(), name);
    add(to, copy);
    return copy;
  }

  private int newOid() {
    return (int) session.tables().catalog().allocateOids(1);
  }

  /**
   * An index by name, for its owner to change; null when there is none. A chunk's part of a
   * hypertable's index becomes an entry of its own first.
   */
  public @Nullable IndexEntry findIndex(QualifiedName name) {
    IndexEntry index = Names.findIndex(session, name);
    if (index != null && SystemIndexes.find(index.oid()) != null) {
      session.permissions().requireOwner(SecuredObject.of(session.catalog(), index));
      throw Names.ofSystem(index.name());
    }
    ChunkRelation chunk = index == null ? null : session.catalog().chunkOf(index.tableOid());
    if (index == null || chunk == null) {
      return index;
    }
    session.permissions().requireOwner(SecuredObject.of(session.catalog(), index));
    session.lock(chunk, LockMode.SHARE_UPDATE_EXCLUSIVE);
    IndexEntry current = Names.findIndex(session, name);
    return current == null ? null : own(chunk, current);
  }

  /** An index of a chunk as an entry of the catalog. */
  public IndexEntry own(ChunkRelation chunk, IndexEntry index) {
    IndexEntry whole = ChunkIndexes.whole(session.catalog(), chunk, index);
    if (whole == null || !ChunkIndexes.isOid(index.oid())) {
      return index;
    }
    IndexEntry own = ChunkIndexes.copy(index, newOid(), chunk.oid());
    session.apply(
        new CatalogChange(session.catalog())
            .dependOn(whole)
            .put(own)
            .put(ChunkEntry.of(session.catalog(), chunk).withStandIn(whole.oid(), own.oid())));
    return own;
  }

  /**
   * Leaves the present chunks of a hypertable without parts of its new index, for {@code ON ONLY}.
   * They keep their parts of a unique index, which storage enforces in all chunks alike.
   */
  public void leaveOut(TableEntry table, IndexEntry index) {
    if (table.hypertable() != null && !index.isUnique()) {
      var change = new CatalogChange(session.catalog());
      for (ChunkRelation chunk :
          Hypertables.chunks(session, TableTree.table(session.catalog(), table.oid()))) {
        change.put(ChunkEntry.of(session.catalog(), chunk).withStandIn(index.oid(), 0));
      }
      session.apply(change);
    }
  }

  /** Refuses to drop a chunk's part of a unique index: storage enforces it in all chunks alike. */
  public void requireDroppable(IndexEntry index) {
    ChunkRelation chunk = session.catalog().chunkOf(index.tableOid());
    if (chunk != null
        && index.isUnique()
        && index.constraintOid() == 0
        && ChunkIndexes.whole(session.catalog(), chunk, index) != null) {
      throw OrreryException.notSupported(
              "cannot drop the part that one chunk has of a unique index")
          .withHint("Drop the index of the hypertable instead.");
    }
  }

  /** Gives a chunk a name that is free in a schema. Its indexes go to that schema, too. */
  public void place(ChunkRelation chunk, SchemaEntry schema, String name) {
    var change =
        new CatalogChange(session.catalog())
            .dependOn(schema)
            .put(ChunkEntry.of(session.catalog(), chunk).named(schema.oid(), name));
    for (IndexEntry index : session.catalog().indexes(chunk.oid())) {
      if (!ChunkIndexes.isOid(index.oid())) {
        change.put(index.withPlace(schema.oid(), index.name()));
      }
    }
    session.apply(change);
  }

  /** Notes the index that a chunk's rows are to be ordered by. */
  public void cluster(ChunkRelation chunk, IndexEntry index) {
    int oid = own(chunk, index).oid();
    StorageSettingsEntry settings =
        Objects.requireNonNullElse(
            session.catalog().storageSettings(chunk.oid()), StorageSettingsEntry.none(chunk.oid()));
    session.apply(change(chunk).put(settings.withCluster(oid)));
  }
}
