package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkEntry;
import org.orrery.sql.catalog.ChunkIndexes;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StoredTexts;
import org.orrery.sql.catalog.SystemRelation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.timeseries.chunk.ChunkEdits;

/** RENAME TO and SET SCHEMA of relations and indexes. */
public final class RelationRenaming {

  private final SessionAccess session;

  public RelationRenaming(SessionAccess session) {
    this.session = session;
  }

  private static boolean isOfRelations(ObjectKind word) {
    return word != ObjectKind.TYPE
        && Stream.of(RelationKind.values()).anyMatch(kind -> kind.word() == word);
  }

  /** RENAME TO; its tag. ALTER INDEX renames any relation, as ALTER TABLE does. */
  public String rename(AlterStatement.RenameObject rename) {
    String tag = "ALTER " + rename.kind().sql();
    if (!isOfRelations(rename.kind())) {
      throw rename.unsupported(tag + " RENAME");
    }
    QualifiedName name = rename.object().name();
    ObjectKind word = rename.kind() == ObjectKind.INDEX ? ObjectKind.TABLE : rename.kind();
    NamedRelation target = NamedRelation.altered(session, name, word, rename.ifExists());
    if (target == null) {
      return tag;
    }
    checkNewName(session, target.schemaOid(), rename.newName());
    IndexEntry index = target.relation() == null ? new ChunkEdits(session).findIndex(name) : null;
    var change = new CatalogChange(session.catalog());
    if (index != null) {
      ChunkRelation chunk = session.catalog().chunkOf(index.tableOid());
      TableEntry table =
          chunk == null ? TableTree.table(session.catalog(), index.tableOid()) : chunk.described();
      if (index.constraintOid() != 0
          && ForeignKeyCommands.namesOf(session.catalog(), table).contains(rename.newName())) {
        throw CheckConstraints.duplicate(table, rename.newName());
      }
      change.put(index.withPlace(index.schemaOid(), rename.newName()));
      if (chunk == null && index.isEnforced()) {
        // Chunks name the key in their errors, and learn its name from a newer version.
        change.put(table.nextVersion());
      }
    } else {
      Names.requireNoType(session.catalog(), target.schemaOid(), rename.newName());
      Relation relation = Objects.requireNonNull(target.relation());
      CatalogEntry renamed = placed(relation, target.schemaOid(), rename.newName());
      change.put(renamed);
      if (relation instanceof TableEntry table) {
        renameRows(table, renamed, change);
      }
    }
    session.apply(change);
    return tag;
  }

  /** A table's own expressions name its whole row by the table's name. */
  private void renameRows(TableEntry table, CatalogEntry renamed, CatalogChange change) {
    CatalogValue catalog = session.catalog();
    var names =
        new NamesInQuery() {
          @Override
          public Expression.ColumnRef column(Expression.ColumnRef written) {
            boolean isRow =
                written.names().equals(List.of(table.name()))
                    && (written.star() || table.column(table.name()) == null);
            return isRow
                ? new Expression.ColumnRef(List.of(renamed.name()), true, written.position())
                : written;
          }
        };
    var texts = new StoredTexts(catalog, _ -> names);
    var entries = new ArrayList<CatalogEntry>(catalog.allIndexes(table.oid()));
    entries.add(renamed);
    Stream.ofNullable(catalog.storageSettings(table.oid())).forEach(entries::add);
    for (CatalogEntry entry : entries) {
      CatalogEntry edited = texts.edited(entry);
      if (!edited.equals(entry)) {
        change.put(edited);
      }
    }
  }

  /** Refuses a name for a relation or index that the role cannot give it. */
  static void checkNewName(SessionAccess session, int schemaOid, String name) {
    session.permissions().requireCreate(schemaOid);
    if (Names.isTaken(session.catalog(), schemaOid, name)) {
      throw Names.duplicate(name);
    }
  }

  private CatalogEntry placed(Relation relation, int schemaOid, String name) {
    return switch (relation) {
      case TableEntry table -> table.withPlace(schemaOid, name, table.ownerOid()).nextVersion();
      case ViewEntry view -> view.withPlace(schemaOid, name, view.ownerOid());
      case SequenceEntry sequence -> sequence.withPlace(schemaOid, name);
      case ChunkRelation chunk -> ChunkEntry.of(session.catalog(), chunk).named(schemaOid, name);
      case SystemRelation system -> throw Names.ofSystem(system);
    };
  }

  /** SET SCHEMA; its tag. A table's indexes and sequences go along. */
  public String setSchema(AlterStatement.SetSchema set) {
    String tag = "ALTER " + set.kind().sql();
    if (!isOfRelations(set.kind())) {
      throw set.unsupported(tag + " SET SCHEMA");
    }
    NamedRelation target =
        NamedRelation.altered(session, set.object().name(), set.kind(), set.ifExists());
    if (target == null) {
      return tag;
    }
    Relation relation = target.relation();
    if (relation == null) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "cannot change schema of index \"%s\"", target.name())
          .withHint("Change the schema of the table instead.");
    }
    CatalogValue catalog = session.catalog();
    if (relation instanceof SequenceEntry sequence && sequence.tableOid() != 0) {
      throw OrreryException.notSupported("cannot move an owned sequence into another schema")
          .withDetail(sequence.linkDetail(catalog));
    }
    SchemaEntry schema = TemporaryTables.moveSchema(session, relation.schemaOid(), set.newSchema());
    if (schema.oid() != relation.schemaOid()) {
      var change = new CatalogChange(catalog).dependOn(schema);
      change.put(placed(relation, schema.oid(), free(schema, relation.name())));
      if (catalog.find(TypeEntry.class, schema.oid(), relation.name()) != null) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT,
            "type \"%s\" already exists in schema \"%s\"",
            relation.name(),
            schema.name());
      }
      for (IndexEntry index : catalog.allIndexes(relation.oid())) {
        IndexEntry moved = index.withPlace(schema.oid(), free(schema, index.name()));
        // A chunk's parts of its hypertable's indexes are no entries: they are where the chunk is.
        if (!ChunkIndexes.isOid(index.oid())) {
          change.put(moved);
        }
      }
      for (SequenceEntry sequence : catalog.ownedSequences(relation.oid())) {
        change.put(sequence.withPlace(schema.oid(), free(schema, sequence.name())));
      }
      session.apply(change);
    }
    return tag;
  }

  private String free(SchemaEntry schema, String name) {
    if (Names.isTaken(session.catalog(), schema.oid(), name)) {
      throw OrreryException.of(
          SqlState.DUPLICATE_TABLE,
          "relation \"%s\" already exists in schema \"%s\"",
          name,
          schema.name());
    }
    return name;
  }
}
