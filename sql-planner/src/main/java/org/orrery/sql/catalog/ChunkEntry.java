package org.orrery.sql.catalog;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one chunk has of its own. Most chunks have no entry. A chunk with an entry is listed even
 * while it has never had rows, and a chunk that has indexes, triggers, settings or comments of its
 * own has an entry.
 *
 * @param oid the chunk's OID as a relation
 * @param tableOid its hypertable
 * @param schemaOid its schema, if it has a name of its own; else 0
 * @param ownName the name that it was given; null for the name that follows from its number
 * @param standIns for an index of the hypertable, the chunk's own index that takes the place of its
 *     part; the chunk has no such part once that index is dropped
 * @param reordering what a reorder policy has done to it; null when none has
 */
public record ChunkEntry(
    int oid,
    int tableOid,
    int schemaOid,
    @Nullable String ownName,
    Map<Integer, Integer> standIns,
    @Nullable Reordering reordering)
    implements ObjectEntry {

  /**
   * The runs of a job that have sorted a chunk.
   *
   * @param lastMicros when the last one was
   */
  public record Reordering(int jobId, int runCount, long lastMicros) {}

  private static final int KIND = 30;

  public ChunkEntry {
    standIns = Map.copyOf(standIns);
  }

  /** A chunk's entry as the catalog has it, or an entry that says nothing yet. */
  public static ChunkEntry of(Catalog catalog, ChunkRelation chunk) {
    ChunkEntry known = catalog.find(ChunkEntry.class, chunk.oid());
    return known == null ? blank(chunk.oid(), chunk.table().oid()) : known;
  }

  /** An entry that only says that the chunk exists. */
  public static ChunkEntry blank(int oid, int tableOid) {
    return new ChunkEntry(oid, tableOid, 0, null, Map.of(), null);
  }

  /** The entries of a hypertable's chunks. */
  public static List<ChunkEntry> ofTable(Catalog catalog, int tableOid) {
    Collection<ChunkEntry> all = catalog.all(ChunkEntry.class);
    return all.isEmpty()
        ? List.of()
        : all.stream().filter(each -> each.tableOid == tableOid).toList();
  }

  /** This chunk under a name of its own. */
  public ChunkEntry named(int newSchemaOid, String newName) {
    return new ChunkEntry(oid, tableOid, newSchemaOid, newName, standIns, reordering);
  }

  /** A copy with an own index in the place of its part of a hypertable's index. */
  public ChunkEntry withStandIn(int tableIndexOid, int ownIndexOid) {
    var all = new HashMap<>(standIns);
    all.put(tableIndexOid, ownIndexOid);
    return new ChunkEntry(oid, tableOid, schemaOid, ownName, all, reordering);
  }

  /** This chunk after a run of a job has sorted it. */
  public ChunkEntry reordered(int jobId, long micros) {
    int before = reordering != null && reordering.jobId == jobId ? reordering.runCount : 0;
    return new ChunkEntry(
        oid, tableOid, schemaOid, ownName, standIns, new Reordering(jobId, before + 1, micros));
  }

  @Override
  public String name() {
    return ownName == null ? Integer.toUnsignedString(oid) : ownName;
  }

  @Override
  public int classOid() {
    return 0;
  }

  @Override
  public int kind() {
    return KIND;
  }

  @Override
  public int namespace() {
    return schemaOid;
  }

  @Override
  public void declare(Edges edges) {
    standIns.forEach(
        (ofTable, oid) -> {
          IndexEntry own = edges.catalog().index(oid);
          if (own != null) {
            edges
                .from(
                    own.constraintOid() == 0
                        ? ObjectAddress.relation(oid)
                        : ObjectAddress.constraint(own.constraintOid()))
                .on(ObjectAddress.relation(ofTable), Dependency.Kind.AUTOMATIC);
          }
        });
  }
}
