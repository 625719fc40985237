package org.orrery.sql.timeseries.chunk;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.Cascade;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.exec.RangeListener;
import org.orrery.sql.pgcatalog.text.ObjectDescriptions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TableRows;

/** Drops chunks with their rows, for {@code drop_chunks}, {@code drop_chunk} and DROP. */
public final class ChunkRemoval {

  private ChunkRemoval() {}

  /**
   * Drops chunks of a hypertable that the caller has locked. Foreign keys to their rows act as they
   * do on DELETE, and continuous aggregates learn of the loss.
   *
   * @throws OrreryException {@code 55000} for a frozen chunk, {@code 2BP01} for one that a view
   *     reads
   */
  public static void drop(SessionAccess session, List<ChunkRelation> chunks) {
    for (ChunkRelation chunk : chunks) {
      ChunkFreezing.requireThawed(chunk, "drop_chunk");
      session.lockChunk(chunk);
    }
    requireUnneeded(session, chunks);
    releaseKeys(session, chunks, List.of());
    var change = new CatalogChange(session.catalog());
    for (ChunkRelation chunk : chunks) {
      drop(session, chunk, change);
    }
    if (!chunks.isEmpty()) {
      session.apply(change);
    }
    dropped(session, chunks);
  }

  /**
   * Has the foreign keys to the rows of chunks act as they do on DELETE.
   *
   * @param removed the entries that go together with the chunks
   */
  public static void releaseKeys(
      SessionAccess session, List<ChunkRelation> chunks, Collection<CatalogEntry> removed) {
    for (ChunkRelation chunk : chunks) {
      if (!removed.containsAll(session.catalog().referencing(chunk.table().oid()))) {
        TableRows.delete(session, chunk);
      }
    }
  }

  /** Tells the continuous aggregates that chunks are gone. */
  public static void dropped(SessionAccess session, List<ChunkRelation> chunks) {
    Map<Integer, TableEntry> tables = new LinkedHashMap<>();
    chunks.forEach(chunk -> tables.put(chunk.table().oid(), chunk.table()));
    tables.values().forEach(table -> session.part(Listener.class).chunksDropped(table));
  }

  /** What the continuous aggregates of a session are told. */
  public interface Listener {

    /** Chunks of a hypertable, which may keep an aggregate's rows, are gone. */
    void chunksDropped(TableEntry table);
  }

  /** Adds to a change the end of a chunk that nothing needs any more. */
  public static void drop(SessionAccess session, ChunkRelation chunk, CatalogChange change) {
    ChunkFreezing.requireThawed(chunk, "drop_chunk");
    remove(session, chunk, change);
    lost(session, chunk);
  }

  /** Adds to a change the end of a chunk and its entries, whatever becomes of its rows. */
  public static void remove(SessionAccess session, ChunkRelation chunk, CatalogChange change) {
    session.lockChunk(chunk);

    change.dropChunk(chunk.info().chunkId());
  }

  /** The objects that cannot do without a chunk, such as views that name it. */
  public static List<Cascade.Target> needing(SessionAccess session, ChunkRelation chunk) {
    return new Cascade(session.catalog(), List.of(ObjectAddress.relation(chunk.oid()))).needing();
  }

  /** Refuses with {@code 2BP01} to do without chunks that other objects need. */
  public static void requireUnneeded(SessionAccess session, List<ChunkRelation> chunks) {
    for (ChunkRelation chunk : chunks) {
      var address = ObjectAddress.relation(chunk.oid());
      List<Cascade.Target> needing = needing(session, chunk);
      if (!needing.isEmpty()) {
        var names = new ObjectDescriptions(session);
        throw OrreryException.of(
                SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
                "cannot drop %s because other objects depend on it",
                names.of(address))
            .withDetail(
                needing.stream()
                    .map(each -> names.of(each.object()) + " depends on " + names.of(each.cause()))
                    .collect(Collectors.joining("\n")))
            .withHint("Use DROP ... to drop the dependent objects.");
      }
    }
  }

  /** Tells a hypertable's continuous aggregates that all rows of a chunk go. */
  public static void lost(SessionAccess session, ChunkRelation chunk) {
    lost(session, chunk.table(), chunk.info().rangeStart(), chunk.info().rangeEnd() - 1);
  }

  /**
   * Tells a hypertable's continuous aggregates that all rows between two times go or change.
   *
   * @param low the first time, in the time column's unit; {@code Long.MIN_VALUE} for no limit
   * @param high the last time; {@code Long.MAX_VALUE} for no limit
   */
  public static void lost(SessionAccess session, TableEntry table, long low, long high) {
    if (!session.catalog().aggregatesOver(table.oid()).isEmpty()) {
      long width =
          Objects.requireNonNull(session.catalog().storageSchema(table).partitioning())
              .chunkInterval();
      session
          .planning()
          .evaluation()
          .session(RangeListener.class)
          .changed(table.oid(), width, low, high);
    }
  }
}
