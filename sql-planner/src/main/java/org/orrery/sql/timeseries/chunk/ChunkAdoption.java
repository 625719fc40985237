package org.orrery.sql.timeseries.chunk;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.AclEntry;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkMove;
import org.orrery.sql.catalog.ChunkNames;
import org.orrery.sql.catalog.ChunkObjects;
import org.orrery.sql.catalog.ChunkPrivileges;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.KeptOidEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.ExtensionStatements;
import org.orrery.sql.timeseries.hypertable.Hypertables;

/**
 * What a plain table has beside its rows, on its way to the chunk that takes the table's place: its
 * name, indexes, triggers, settings, comments and the views on it.
 */
public final class ChunkAdoption {

  private final SessionAccess session;
  private final TableEntry table;
  private final List<CatalogEntry> entries;

  /** Notes what a table has now. */
  public ChunkAdoption(SessionAccess session, TableEntry table) {
    this.session = session;
    this.table = table;
    this.entries = ChunkObjects.of(session.catalog(), table.oid());
  }

  /**
   * Drops the table, whose rows the chunk has now, and gives the rest to the chunk.
   *
   * @param isAttached whether the chunk gets the table's OID and the hypertable's indexes that the
   *     table lacks; a dump's chunk gets neither
   * @return the chunk as it is afterwards
   */
  @CanIgnoreReturnValue
  public ChunkRelation handOver(ChunkRelation made, boolean isAttached) {
    redirect(ChunkMove.between(table, made), new CatalogChange(session.catalog()));
    ExtensionStatements.command(
        session,
        "DROP TABLE "
            + ExtensionStatements.name(
                session, Objects.requireNonNull(session.catalog().relation(table.oid()))));
    long chunkId = made.info().chunkId();
    if (isAttached) {
      var change = new CatalogChange(session.catalog());
      ChunkObjects.of(session.catalog(), made.oid()).forEach(change::remove);
      change
          .put(new KeptOidEntry(table.oid(), made.table().oid(), chunkId))
          .put(ChunkEntry.blank(table.oid(), made.table().oid()));
      redirect(new ChunkMove(made.oid(), table.oid(), Map.of()), change);
    }
    give(ChunkRelation.of(session.catalog(), chunkId), isAttached);
    return ChunkRelation.of(session.catalog(), chunkId);
  }

  private void redirect(ChunkMove move, CatalogChange change) {
    move.readers(session.catalog()).forEach(change::put);
    session.apply(change);
  }

  private void give(ChunkRelation chunk, boolean getsIndexes) {
    ChunkMove move = ChunkMove.between(table, chunk);
    ChunkEntry own = ChunkEntry.of(session.catalog(), chunk);
    if (table.schemaOid() != chunk.schemaOid() || !table.name().equals(chunk.name())) {
      own = own.named(table.schemaOid(), table.name());
    }
    var kept = new ArrayList<CatalogEntry>();
    var wholes = new ArrayList<>(session.catalog().indexes(chunk.table().oid()));
    for (CatalogEntry entry : entries) {
      CatalogEntry moved = move.moved(entry);
      if (moved instanceof IndexEntry index) {
        IndexEntry whole =
            wholes.stream()
                .filter(each -> ChunkIndexes.areAlike(each, index))
                .findFirst()
                .orElse(null);
        if (whole == null) {
          kept.add(ChunkIndexes.checked(index));
        } else if (wholes.remove(whole) && !isUsual(chunk, whole, index)) {
          kept.add(index);
          own = own.withStandIn(whole.oid(), index.oid());
        }
      } else if (isOwn(chunk, moved, kept)) {
        kept.add(moved);
      }
    }
    for (IndexEntry lacking : wholes) {
      own =
          getsIndexes || lacking.isUnique() || lacking.isOfExclude()
              ? own
              : own.withStandIn(lacking.oid(), 0);
    }
    if (!kept.isEmpty()
        || !own.equals(ChunkEntry.blank(own.oid(), own.tableOid()))
        || session.tables().size(chunk.info().chunkId()).rowCount() == 0) {
      var change = new CatalogChange(session.catalog()).put(own);
      kept.forEach(change::put);
      if (kept.stream()
          .anyMatch(each -> each instanceof TriggerEntry || each instanceof IndexEntry)) {
        change.put(
            Hypertables.hypertable(session, Integer.toUnsignedLong(chunk.table().oid()))
                .nextVersion());
      }
      session.apply(change);
    }
  }

  /** Whether the chunk's part of a hypertable's index says all that the table's index has said. */
  private boolean isUsual(ChunkRelation chunk, IndexEntry whole, IndexEntry index) {
    StorageSettingsEntry ofTable = session.catalog().storageSettings(chunk.table().oid());
    boolean isClustered =
        entries.stream()
            .anyMatch(
                each ->
                    each instanceof StorageSettingsEntry settings
                        && settings.clusterIndex() == index.oid());
    return index.name().equals(ChunkNames.index(chunk, whole))
        && index.parameters().equals(whole.parameters())
        && (!isClustered || (ofTable != null && ofTable.clusterIndex() == whole.oid()))
        && entries.stream()
            .noneMatch(each -> each instanceof CommentEntry && each.oid() == index.oid());
  }

  /** Whether an entry says more than the chunk has from its hypertable. */
  private boolean isOwn(ChunkRelation chunk, CatalogEntry entry, List<CatalogEntry> kept) {
    Catalog catalog = session.catalog();
    return switch (entry) {
      case TriggerEntry trigger
          when !trigger.isForEachRow()
              || trigger.oldTable() != null
              || trigger.newTable() != null ->
          throw OrreryException.notSupported(
              "trigger \"%s\" is for statements or has transition tables, which a chunk does not"
                  + " support",
              trigger.name());
      case TriggerEntry trigger ->
          catalog.triggers(chunk.table().oid()).stream()
              .noneMatch(each -> each.name().equals(trigger.name()));
      case PublishedTableEntry _ -> true;
      case CommentEntry comment ->
          comment.oid() == chunk.oid()
              || kept.stream().anyMatch(each -> each.oid() == comment.oid());
      case StorageSettingsEntry settings -> {
        StorageSettingsEntry usual = ChunkObjects.settings(catalog, chunk);
        yield !usual.parameters().containsAll(settings.parameters())
            || (settings.clusterIndex() != 0 && usual.clusterIndex() == 0);
      }
      case RelationStorageEntry storage ->
          !storage.columns().equals(RelationStorageEntry.of(catalog, chunk.oid()).columns());
      case AclEntry acl -> {
        AclEntry usual = ChunkPrivileges.lists(catalog, acl.classOid(), chunk.oid());
        // The list of another owner's table names that owner as the grantor.
        yield table.ownerOid() == chunk.table().ownerOid()
            && (usual == null || !usual.lists().equals(acl.lists()));
      }
      default -> false;
    };
  }
}
