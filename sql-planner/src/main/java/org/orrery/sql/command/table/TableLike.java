package org.orrery.sql.command.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.DdlStatement.CreateIndex;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableElement.LikeOption;
import org.orrery.sql.parser.ast.TableElement.LikeTable;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.IndexText;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.pgcatalog.text.StoredText;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TypeFinder;
import org.orrery.storage.api.lock.LockMode;

/** What LIKE takes over from another table into a new one. */
final class TableLike {

  private final SessionAccess session;
  private final TableDefinition target;
  private final int sourceOid;
  private final List<ColumnEntry> columns;
  private final Set<LikeOption> including;
  private final int position;

  TableLike(SessionAccess session, TableDefinition target, LikeTable like) {
    this.session = session;
    this.target = target;
    this.including = like.including();
    this.position = like.position();
    Names.findLocked(session, like.table(), LockMode.ACCESS_SHARE);
    NamedRelation named = NamedRelation.find(session, like.table());
    if (named == null) {
      throw Names.missing(session, like.table()).at(like.table().position());
    }
    if (named.relation() != null && named.kind() != RelationKind.SEQUENCE) {
      this.sourceOid = named.relation().oid();
      this.columns = named.relation().columns();
      session
          .permissions()
          .require(SecuredObject.of(session.catalog(), named.relation()), Privilege.SELECT.bit());
    } else if (named.type() != null
        && named.type().definition() instanceof TypeEntry.Composite composite) {
      this.sourceOid = composite.relationOid();
      this.columns = TypedTables.columns(session.catalog(), named.type());
      TypeFinder.use(session, Objects.requireNonNull(session.catalog().type(named.type().oid())));
    } else {
      throw named
          .kind()
          .refusal("relation \"" + named.name() + "\" is invalid in LIKE clause")
          .at(like.table().position());
    }
  }

  /** Adds the columns to the new table. */
  void copy() {
    for (ColumnEntry column : columns) {
      SequenceEntry identity = session.catalog().identity(sourceOid, column.number());
      boolean keepsDefault =
          including.contains(column.isGenerated() ? LikeOption.GENERATED : LikeOption.DEFAULTS);
      ColumnEntry copied = column.withMissing(null).withDimensions(ColumnEntry.DERIVED);
      if (!keepsDefault) {
        copied = column.isGenerated() ? copied.asGenerated(null) : copied.withDefault(null);
      }
      target.copy(copied, including.contains(LikeOption.IDENTITY) ? identity : null);
      RelationStorageEntry.Column said =
          RelationStorageEntry.of(session.catalog(), sourceOid).column(column.number());
      target.store(
          column.name(),
          including.contains(LikeOption.STORAGE) ? said.storage() : "",
          including.contains(LikeOption.COMPRESSION) ? said.compression() : "");
    }
  }

  /** Gives the new table the constraints, indexes, statistics and comments that are asked for. */
  void complete(Alteration alteration) {
    CatalogValue catalog = session.catalog();
    int oid = alteration.table().oid();
    var name =
        new QualifiedName(
            List.of(
                SqlNames.schema(catalog, alteration.table().schemaOid()),
                alteration.table().name()),
            OrreryException.NO_POSITION);
    commentColumns(alteration.table());
    if (including.contains(LikeOption.CONSTRAINTS)
        && (catalog.relation(sourceOid) instanceof ChunkRelation chunk
                ? chunk.described()
                : catalog.relation(sourceOid))
            instanceof TableEntry source) {
      for (TableEntry.CheckEntry check : source.checks()) {
        new CheckConstraints(alteration).copy(source, check);
        Integer copy =
            ForeignKeyCommands.constraintsOf(session.catalog(), alteration.table())
                .get(check.name());
        comment(
            ObjectAddress.constraint(check.oid()),
            ObjectAddress.constraint(Objects.requireNonNull(copy)));
      }
    }
    for (IndexEntry index :
        including.contains(LikeOption.INDEXES)
            ? catalog.allIndexes(sourceOid)
            : List.<IndexEntry>of()) {
      session.run(index.constraintOid() == 0 ? index(index, name) : constraint(index, name));
      comment(ObjectAddress.of(index), ObjectAddress.of(session.catalog().indexes(oid).getLast()));
    }
    if (including.contains(LikeOption.STATISTICS)
        && catalog.relation(sourceOid) instanceof TableEntry source) {
      new StatisticsCommands(session).copy(source, alteration.table(), this::comment);
    }
  }

  private void commentColumns(TableEntry table) {
    CommentEntry source = session.catalog().comment(SystemClasses.PG_CLASS, sourceOid);
    if (source == null || !including.contains(LikeOption.COMMENTS)) {
      return;
    }
    CommentEntry there = session.catalog().comment(SystemClasses.PG_CLASS, table.oid());
    var texts = new HashMap<Integer, String>(there == null ? Map.of() : there.texts());
    for (ColumnEntry column : columns) {
      String text = source.texts().get(column.number());
      if (text != null) {
        texts.put(ColumnCommands.column(table, column.name()).number(), text);
      }
    }
    if (!texts.isEmpty()) {
      session.put(new CommentEntry(SystemClasses.PG_CLASS, table.oid(), texts));
    }
  }

  private void comment(ObjectAddress from, ObjectAddress to) {
    CommentEntry source = session.catalog().comment(from.classOid(), from.oid());
    String text = source == null ? null : source.texts().get(from.part());
    if (text != null && including.contains(LikeOption.COMMENTS)) {
      CommentEntry there =
          Objects.requireNonNullElse(
              session.catalog().comment(to.classOid(), to.oid()),
              new CommentEntry(to.classOid(), to.oid(), Map.of()));
      session.put(there.with(to.part(), text));
    }
  }

  private Statement constraint(IndexEntry index, QualifiedName table) {
    String sql =
        "ALTER TABLE "
            + Deparser.qualifiedName(table.parts())
            + " ADD "
            + IndexText.wholeConstraint(session.catalog(), index);
    return PgParser.parse(named(sql)).getFirst().statement();
  }

  /** A stored text whose names mean the same in a statement of the session. */
  private String named(String sql) {
    return StoredText.withBuiltIn(session.catalog(), session.searchPath(), sql);
  }

  private Statement index(IndexEntry index, QualifiedName table) {
    String sql = IndexText.statement(session.catalog(), index, new SearchPath(List.of()), false);
    if (!(PgParser.parse(named(sql)).getFirst().statement() instanceof CreateIndex create)) {
      throw Invariant.broken("not an index: " + sql);
    }
    return new CreateIndex(
        null,
        create.unique(),
        false,
        false,
        table,
        false,
        create.method(),
        create.elements(),
        create.include(),
        create.nullsNotDistinct(),
        create.options(),
        create.tablespace(),
        create.where(),
        position);
  }
}
