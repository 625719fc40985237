package org.orrery.sql.catalog;

import java.nio.charset.StandardCharsets;
import org.orrery.data.form.Typmods;
import org.orrery.storage.api.ChunkInfo;

/**
 * Names and OIDs of chunks as relations. A chunk's OID is 2³¹ plus its id, which is below 2³⁰,
 * unless it has a {@link KeptOidEntry}. Its name is its hypertable's prefix, its number and {@code
 * chunk}.
 */
public final class ChunkNames {

  private static final int OID_BASE = 0x8000_0000;
  private static final int ID_BITS = 30;
  private static final int DIGITS_MAX = 10;

  /** The OIDs that a chunk has for its CHECK constraints, foreign keys and triggers together. */
  static final int CHECKS_MAX = 64;

  private static final String SUFFIX = "_chunk";

  private ChunkNames() {}

  /** The OID that follows from a chunk's id; see {@link Catalog#chunkOid}. */
  public static int oid(long chunkId) {
    return OID_BASE + (int) chunkId;
  }

  /** The OID of a chunk's CHECK constraint, by its place among them. */
  static int checkOid(long chunkId, int place) {
    return OID_BASE + (int) (chunkId * CHECKS_MAX) + place;
  }

  /**
   * The OID of a chunk's part of a foreign key or trigger, by its place among the hypertable's keys
   * and triggers.
   */
  static int partOid(long chunkId, int place) {
    return checkOid(chunkId, CHECKS_MAX - 1 - place);
  }

  /** The chunk id in the OID of a CHECK constraint. */
  static long chunkIdOfCheck(int oid) {
    return chunkId(oid) / CHECKS_MAX;
  }

  /** Whether an OID is made from a chunk's id, for the chunk or for a constraint of it. */
  static boolean isDerived(int oid) {
    return oid >>> ID_BITS == OID_BASE >>> ID_BITS;
  }

  /** The chunk id in an OID. */
  static long chunkId(int oid) {
    return Integer.toUnsignedLong(oid) - Integer.toUnsignedLong(OID_BASE);
  }

  /** A chunk's name as a relation. */
  static String name(TableEntry.Hypertable hypertable, ChunkInfo chunk) {
    return name(hypertable, chunk.number());
  }

  static String name(TableEntry.Hypertable hypertable, long number) {
    return hypertable.chunkPrefix() + "_" + number + SUFFIX;
  }

  /** The name of a hypertable's index, or of the constraint it belongs to, on a chunk. */
  public static String index(ChunkRelation chunk, IndexEntry index) {
    return index.constraintOid() == 0
        ? cut(chunk.defaultName() + "_" + index.name())
        : chunk.constraintName(index.name());
  }

  /** A name without the characters that are too many for the catalog. */
  public static String cut(String name) {
    String kept = name;
    while (kept.getBytes(StandardCharsets.UTF_8).length > Typmods.NAME_BYTES_MAX) {
      kept = kept.substring(0, kept.offsetByCodePoints(kept.length(), -1));
    }
    return kept;
  }

  /** The number of a chunk in its name; -1 when no chunk can have it. */
  public static long number(String name) {
    int end = name.length() - SUFFIX.length();
    int start = name.lastIndexOf('_', end - 1) + 1;
    boolean isShort = end - start <= DIGITS_MAX;
    if (!name.endsWith(SUFFIX) || start <= 0 || start >= end || !isShort) {
      return -1;
    }
    String digits = name.substring(start, end);
    return digits.chars().allMatch(c -> c >= '0' && c <= '9') ? Long.parseLong(digits) : -1;
  }
}
