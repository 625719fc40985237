package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The indexes of chunks as relations: one for each index of the hypertable, made when they are
 * asked for. The OID of one is {@code 0xC0000000} plus 64 times the chunk's id plus its place among
 * the table's indexes; chunks from id 2²⁴ on and indexes from the 65th on show none.
 */
public final class ChunkIndexes {

  private static final int OID_BASE = 0xC000_0000;
  private static final int ID_BITS = 30;
  private static final int INDEXES_MAX = 64;
  private static final long CHUNK_ID_MAX = (1 << 24) - 1;

  private ChunkIndexes() {}

  /** Whether an OID belongs to a chunk's index. */
  public static boolean isOid(int oid) {
    return oid >>> ID_BITS == OID_BASE >>> ID_BITS;
  }

  /** The chunk id in an OID. */
  static long chunkId(int oid) {
    return (long) (oid - OID_BASE) / INDEXES_MAX;
  }

  /**
   * A chunk's parts of its hypertable's indexes, without the parts that own indexes stand in for.
   */
  static List<IndexEntry> of(Catalog catalog, ChunkRelation chunk) {
    var indexes = new ArrayList<IndexEntry>();
    var names = new HashSet<String>();
    List<IndexEntry> ofTable = catalog.indexes(chunk.table().oid());
    Map<Integer, Integer> standIns = ChunkEntry.of(catalog, chunk).standIns();
    long chunkId = chunk.info().chunkId();
    int count = chunkId > CHUNK_ID_MAX ? 0 : Math.min(INDEXES_MAX, ofTable.size());
    for (int i = 0; i < count; i++) {
      IndexEntry index = ofTable.get(i);
      String name = ChunkNames.index(chunk, index);
      if (!names.add(name)) {
        // Long names may differ only in what was cut off.
        name = name.substring(0, name.length() - 3) + "_" + i;
      }
      if (!standIns.containsKey(index.oid())) {
        indexes.add(
            copy(index, OID_BASE + (int) chunkId * INDEXES_MAX + i, chunk.oid())
                .withPlace(chunk.schemaOid(), name));
      }
    }
    return indexes;
  }

  /** An index under another OID and on another relation; its constraint has that OID too. */
  public static IndexEntry copy(IndexEntry index, int oid, int relationOid) {
    return new IndexEntry(
        oid,
        index.schemaOid(),
        index.name(),
        relationOid,
        index.method(),
        index.keys(),
        index.included(),
        index.predicateSql(),
        index.isUnique(),
        index.nullsNotDistinct(),
        index.isPrimary(),
        index.constraintOid() == 0 ? 0 : oid,
        index.exclusion(),
        index.parameters());
  }

  /** The hypertable's index that an index of a chunk is part of, or stands in for; else null. */
  public static @Nullable IndexEntry whole(Catalog catalog, ChunkRelation chunk, IndexEntry index) {
    List<IndexEntry> ofTable = catalog.indexes(chunk.table().oid());
    if (isOid(index.oid())) {
      return ofTable.get((index.oid() - OID_BASE) % INDEXES_MAX);
    }
    Map<Integer, Integer> standIns = ChunkEntry.of(catalog, chunk).standIns();
    return ofTable.stream()
        .filter(each -> Objects.equals(standIns.get(each.oid()), index.oid()))
        .findFirst()
        .orElse(null);
  }

  /** A chunk's part of an index of its hypertable; null when it has none. */
  public static @Nullable IndexEntry part(Catalog catalog, ChunkRelation chunk, int tableIndexOid) {
    for (IndexEntry each :
        tableIndexOid == 0 ? List.<IndexEntry>of() : catalog.indexes(chunk.oid())) {
      IndexEntry whole = whole(catalog, chunk, each);
      if (whole != null && whole.oid() == tableIndexOid) {
        return each;
      }
    }
    return null;
  }

  /** The indexes that the chunks of a hypertable have as entries of their own. */
  public static List<IndexEntry> ownOfChunks(Catalog catalog, int tableOid) {
    return ChunkEntry.ofTable(catalog, tableOid).stream()
        .flatMap(chunk -> catalog.indexes(chunk.oid()).stream())
        .filter(each -> !isOid(each.oid()))
        .toList();
  }

  /**
   * An index of one chunk alone. Storage enforces keys in all chunks alike, so the rows of a unique
   * one are compared after each statement.
   */
  public static IndexEntry checked(IndexEntry index) {
    return index.isEnforced()
        ? index.withExclusion(
            new RowExclusion(
                Collections.nCopies(index.keys().size(), RowExclusion.EQUALITY), false, false))
        : index;
  }

  /** The keys and exclusion constraints that single chunks of a hypertable have. */
  public static List<IndexEntry> checkedOfChunks(Catalog catalog, int tableOid) {
    return ownOfChunks(catalog, tableOid).stream()
        .filter(
            each ->
                each.exclusion() != null
                    && ChunkEntry.ofTable(catalog, tableOid).stream()
                        .noneMatch(chunk -> chunk.standIns().containsValue(each.oid())))
        .toList();
  }

  /** Whether two indexes over columns of the same numbers hold the same rows in the same way. */
  public static boolean areAlike(IndexEntry one, IndexEntry other) {
    return one.method().equals(other.method())
        && one.isUnique() == other.isUnique()
        && one.included().equals(other.included())
        && Objects.equals(one.predicateSql(), other.predicateSql())
        && plainKeys(one).equals(plainKeys(other));
  }

  private static List<IndexEntry.Key> plainKeys(IndexEntry index) {
    return index.keys().stream().map(IndexEntry.Key::unstored).toList();
  }

  /** The number of the chunk that an index of this name would be on; -1 for none. */
  static long chunkNumber(String name) {
    int at = name.indexOf("_chunk_");
    if (at >= 0) {
      return ChunkNames.number(name.substring(0, at) + "_chunk");
    }
    int end = name.indexOf('_');
    boolean isNumber =
        end > 0 && end <= 9 && name.chars().limit(end).allMatch(c -> c >= '0' && c <= '9');
    return isNumber ? Long.parseLong(name.substring(0, end)) : -1;
  }

  /** The one of these with an OID, or null. */
  static @Nullable IndexEntry find(List<IndexEntry> indexes, int oid) {
    for (IndexEntry index : indexes) {
      if (index.oid() == oid) {
        return index;
      }
    }
    return null;
  }
}
