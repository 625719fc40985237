package org.orrery.sql.pgcatalog;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ChunkSlices;
import org.orrery.sql.exec.plan.RowSource.Wanted;

/**
 * Tells, for much less than describing a chunk costs, that none of its rows in a system relation is
 * asked for. Used by one thread.
 */
final class ChunkSieve {

  private final Catalog catalog;
  private final RelationShape shape;
  private final RowWriter asked;

  /** The schemas of the search path; null when objects need not be visible. */
  private final @Nullable List<Integer> path;

  ChunkSieve(SessionInfo session, RelationShape shape, Wanted wanted) {
    this.catalog = session.catalog();
    this.shape = shape;
    this.asked = new RowWriter(shape, wanted);
    this.path = wanted.isOnPath() ? session.searchPath().schemaOids() : null;
  }

  /** A chunk is a table with a row type and indexes. */
  boolean passesAny() {
    return asked.wants("typtype", 'c') && wantsAny("relkind", "ri");
  }

  /** False only if no row about the chunk is asked for. */
  boolean passes(ChunkRelation chunk) {
    return wantsSchemaOf(chunk)
        && switch (shape.name()) {
          case "pg_class" -> wantsName("relname", chunk.name()) || wantsIndexOf(chunk, "relname");
          case "pg_constraint" -> wantsForeignKeyOf(chunk) || wantsOtherConstraintOf(chunk);
          default -> true;
        };
  }

  /** All that belongs to a chunk lies in its schema. */
  private boolean wantsSchemaOf(ChunkRelation chunk) {
    int schema = chunk.schemaOid();
    return (path == null || path.contains(schema))
        && asked.wants("relnamespace", schema)
        && asked.wants("typnamespace", schema)
        && asked.wants("connamespace", schema)
        && wantsName("schemaname", chunk.schemaName());
  }

  private boolean wantsForeignKeyOf(ChunkRelation chunk) {
    return asked.wants("contype", 'f')
        && catalog.foreignKeys(chunk.table().oid()).stream()
            .anyMatch(
                key -> asked.wants("confrelid", key.referencedOid()) && wantsNamed(key.name()));
  }

  private boolean wantsOtherConstraintOf(ChunkRelation chunk) {
    return asked.wants("confrelid", 0)
        && wantsAny("contype", "cptux")
        && (ChunkSlices.of(chunk).stream().anyMatch(slice -> wantsNamed(slice.constraintName()))
            || chunk.table().checks().stream().anyMatch(check -> wantsNamed(check.name()))
            || catalog.triggers(chunk.table().oid()).stream()
                .anyMatch(trigger -> wantsNamed(trigger.constraintName()))
            || wantsIndexOf(chunk, "conname"));
  }

  private boolean wantsIndexOf(ChunkRelation chunk, String column) {
    return asked.wants("relkind", 'i')
        && catalog.indexes(chunk.oid()).stream().anyMatch(index -> wantsName(column, index.name()));
  }

  private boolean wantsNamed(@Nullable String constraint) {
    return constraint != null && wantsName("conname", constraint);
  }

  private boolean wantsName(String column, String name) {
    return !shape.positions().containsKey(column) || asked.wants(column, name);
  }

  private boolean wantsAny(String column, String letters) {
    return letters.chars().anyMatch(letter -> asked.wants(column, letter));
  }
}
