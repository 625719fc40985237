package org.orrery.sql.catalog;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Invariant;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.storage.api.ChunkInfo;
import org.orrery.storage.api.schema.Slice;

/**
 * A chunk as a relation. It is no entry of the catalog, because chunks come and go with their rows.
 *
 * @param table its hypertable
 * @param info which chunk
 * @param slices its slices in the dimensions beside time; the chunk covers a missing dimension
 *     whole
 * @param schemaOid the schema it appears in
 * @param schemaName the name of that schema
 * @param name its own name, or else the name that follows from its number
 */
public record ChunkRelation(
    int oid,
    TableEntry table,
    ChunkInfo info,
    List<Slice> slices,
    int schemaOid,
    String schemaName,
    String name)
    implements Relation {

  public ChunkRelation {
    slices = List.copyOf(slices);
  }

  /** A chunk that is there, of a hypertable of the catalog. */
  public static ChunkRelation of(Catalog catalog, long chunkId) {
    ChunkRelation chunk = catalog.chunkOf(catalog.chunkOid(chunkId));
    if (chunk == null) {
      throw Invariant.broken("no chunk " + chunkId);
    }
    return chunk;
  }

  /** What makes the table one of chunks. */
  public TableEntry.Hypertable hypertable() {
    return Objects.requireNonNull(table.hypertable());
  }

  /** The name that follows from its number; its parts of the hypertable's indexes begin with it. */
  String defaultName() {
    return ChunkNames.name(hypertable(), info);
  }

  @Override
  public List<ColumnEntry> columns() {
    return table.columns();
  }

  /** The chunk as catalogs describe a table: under its own name, with its own constraints. */
  public TableEntry described() {
    return described(table.checks().size());
  }

  /** The same with only the first so many of the hypertable's CHECK constraints. */
  TableEntry described(int inherited) {
    return new TableEntry(
        oid(),
        schemaOid,
        name(),
        table.ownerOid(),
        table.storageId(),
        table.version(),
        table.columns(),
        table.lastColumnNumber(),
        checks(inherited),
        null);
  }

  /** What rows have to meet to be its rows: the hypertable's constraints and the chunk's own. */
  public TableEntry guarded() {
    return table.with(table.columns(), table.lastColumnNumber(), checks(table.checks().size()));
  }

  private List<TableEntry.CheckEntry> checks(int inherited) {
    var checks = new ArrayList<TableEntry.CheckEntry>();
    for (TableEntry.CheckEntry check : table.checks().subList(0, inherited)) {
      checks.add(
          new TableEntry.CheckEntry(
              ChunkNames.checkOid(info.chunkId(), checks.size()),
              check.name(),
              check.conditionSql(),
              check.isValidated()));
    }
    checks.addAll(ChunkSlices.checks(this, checks.size()));
    return checks;
  }

  /** The table that errors about its rows name. */
  public ErrorSubject subject() {
    return ErrorSubject.table(schemaName(), name());
  }

  /** What a constraint of its hypertable is called on it. */
  String constraintName(String name) {
    return ChunkNames.cut(info.number() + "_" + name);
  }

  /** Its name with its schema, as in SQL. */
  public String qualifiedName() {
    return Deparser.identifier(schemaName()) + "." + Deparser.identifier(name());
  }
}
