package org.orrery.sql.pgcatalog;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.function.EvaluationContext;

/** Collects the code that makes each system relation's rows, by {@code schema.name}. */
public final class Fillers {

  private final Map<String, DatabaseFiller> ofCatalog = new HashMap<>();
  private final Map<String, SessionFiller> ofSession = new HashMap<>();
  private final Map<String, OfChunks> chunks = new HashMap<>();
  private final Map<String, Amendment> amendments = new HashMap<>();

  /**
   * What describes chunks.
   *
   * @param keys the columns by which chunks are looked up
   */
  public record OfChunks(ChunkFiller filler, List<String> keys) {}

  /** Makes the rows that describe some chunks. */
  @FunctionalInterface
  public interface ChunkFiller {

    /** Writes the rows for a catalog of nothing but chunks. */
    void fill(EvaluationContext context, Catalog chunks, RowWriter rows);
  }

  /** Changes values that depend on data in rows that otherwise depend on the catalog alone. */
  @FunctionalInterface
  public interface Amendment {

    /** The changed rows. */
    RowSource of(RowSource rows, RelationShape shape);
  }

  public Fillers() {}

  /** Rows of a relation of {@code pg_catalog} that depend on the catalog alone. */
  public void pg(String name, CatalogFiller filler) {
    catalog("pg_catalog." + name, filler);
  }

  /** Rows that depend on the catalog alone. */
  public void catalog(String qualifiedName, CatalogFiller filler) {
    database(qualifiedName, (_, catalog, rows) -> filler.fill(catalog, rows));
  }

  /** Rows that depend on the catalog and the database's name. */
  public void database(String qualifiedName, DatabaseFiller filler) {
    Invariant.check(ofCatalog.put(qualifiedName, filler) == null, "twice: " + qualifiedName);
  }

  /**
   * Rows of a relation of {@code pg_catalog} that describe tables, and so chunks too. For these the
   * filler is given a catalog of nothing but chunks.
   *
   * @param keys columns that hold OIDs or names of chunks or their indexes
   */
  public void described(String name, CatalogFiller filler, String... keys) {
    pg(name, filler);
    describedChunks(name, filler, keys);
  }

  /** Rows that a relation of {@code pg_catalog} has for chunks, beside those it has otherwise. */
  public void describedChunks(String name, CatalogFiller filler, String... keys) {
    measuredChunks(name, (_, catalog, rows) -> filler.fill(catalog, rows), keys);
  }

  /** As {@link #describedChunks}, for rows that depend on the session or on data. */
  public void measuredChunks(String name, ChunkFiller filler, String... keys) {
    chunks.put("pg_catalog." + name, new OfChunks(filler, List.of(keys)));
  }

  /** Rows that depend on the session or on data. */
  public void session(String qualifiedName, SessionFiller filler) {
    Invariant.check(ofSession.put(qualifiedName, filler) == null, "twice: " + qualifiedName);
  }

  /** Lets all rows of a relation of {@code pg_catalog} pass through an amendment. */
  public void amend(String name, Amendment amendment) {
    amendments.put("pg_catalog." + name, amendment);
  }

  /** A relation's rows after its amendment, if it has one. */
  public RowSource amended(String qualifiedName, RowSource rows, RelationShape shape) {
    Amendment amendment = amendments.get(qualifiedName);
    return amendment == null ? rows : amendment.of(rows, shape);
  }

  public Set<String> names() {
    Set<String> names = new HashSet<>(ofCatalog.keySet());
    names.addAll(ofSession.keySet());
    return names;
  }

  public @Nullable DatabaseFiller ofCatalog(String qualifiedName) {
    return ofCatalog.get(qualifiedName);
  }

  /** Null for a relation that shows no chunks. */
  public @Nullable OfChunks ofChunks(String qualifiedName) {
    return chunks.get(qualifiedName);
  }

  public @Nullable SessionFiller ofSession(String qualifiedName) {
    return ofSession.get(qualifiedName);
  }
}
