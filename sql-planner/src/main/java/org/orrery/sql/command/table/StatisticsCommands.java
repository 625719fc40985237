package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ChunkRelation;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.ExtendedStatistics;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RelationKind;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.command.drop.Drops;
import org.orrery.sql.command.role.Ownership;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateStatistics;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.text.ColumnReferences;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.NewColumns;
import org.orrery.storage.api.lock.LockMode;

/** CREATE, ALTER and DROP STATISTICS. */
public final class StatisticsCommands {

  /** Columns and expressions of one object, as in PostgreSQL. */
  private static final int PARTS_MAX = 8;

  private final SessionAccess session;

  public StatisticsCommands(SessionAccess session) {
    this.session = session;
  }

  /** An object with its table. */
  public record Found(TableEntry table, int schemaOid, ExtendedStatistics statistics) {}

  /** CREATE STATISTICS; its tag. */
  public String create(CreateStatistics create) {
    Relation relation = Names.relation(session, create.table(), LockMode.SHARE_UPDATE_EXCLUSIVE);
    if (relation instanceof ChunkRelation) {
      throw Names.notOnChunks();
    }
    if (!(relation instanceof TableEntry table)) {
      throw RelationKind.of(session.catalog(), relation)
          .refusal("cannot define statistics for relation \"" + relation.name() + "\"");
    }
    session.permissions().requireOwner(table);
    SchemaEntry schema =
        Names.creationSchema(
            session, new QualifiedName(create.name().parts(), OrreryException.NO_POSITION));

    String name = create.name().name();
    if (isUsed(schema.oid(), name)) {
      OrreryException taken =
          OrreryException.of(
              SqlState.DUPLICATE_OBJECT, "statistics object \"%s\" already exists", name);
      if (!create.ifNotExists()) {
        throw taken;
      }
      session.notice(Notice.notice(SqlState.DUPLICATE_OBJECT, taken.getMessage() + ", skipping"));
      return "CREATE STATISTICS";
    }
    put(table, null, made(create, table, schema));
    return "CREATE STATISTICS";
  }

  /**
   * Gives a new table statistics like another table's.
   *
   * @param copied is told of each object and its copy
   */
  void copy(TableEntry source, TableEntry table, BiConsumer<ObjectAddress, ObjectAddress> copied) {
    for (ExtendedStatistics each : settings(source).statistics()) {
      List<String> names =
          new ArrayList<>(each.columns().stream().map(n -> source.column(n).name()).toList());
      each.expressions().forEach(_ -> names.add("expr"));
      UnaryOperator<List<Integer>> moved =
          numbers ->
              numbers.stream()
                  .map(n -> column(table, source.column(n).name()).number())
                  .sorted()
                  .toList();
      var copy =
          new ExtendedStatistics(
              (int) session.tables().catalog().allocateOids(1),
              table.schemaOid(),
              Names.choose(
                  table.name(), Names.joined(names), "stat", n -> isUsed(table.schemaOid(), n)),
              session.currentRole().oid(),
              -1,
              each.kinds(),
              moved.apply(each.columns()),
              each.expressions(),
              moved.apply(each.read()));
      put(table, null, copy);
      copied.accept(
          ObjectAddress.of(SystemClasses.PG_STATISTIC_EXT, each.oid()),
          ObjectAddress.of(SystemClasses.PG_STATISTIC_EXT, copy.oid()));
    }
  }

  private ExtendedStatistics made(CreateStatistics create, TableEntry table, SchemaEntry schema) {
    var columns = new ArrayList<Integer>();
    var expressions = new ArrayList<String>();
    var read = new TreeSet<Integer>();
    if (create.parts().size() > PARTS_MAX) {
      throw OrreryException.of(
          SqlState.TOO_MANY_COLUMNS, "cannot have more than %d columns in statistics", PARTS_MAX);
    }
    for (IndexElement part : create.parts()) {
      Expression written = part.expression();
      IndexElement plain = KeySpellings.plain(table, part);
      String name = plain.collation() == null ? IndexDefinition.columnName(plain) : null;
      if (name != null || written == null) {
        columns.add(column(table, Objects.requireNonNull(name)).number());
      } else {
        expressions.add(session.planner().statisticsExpression(table, written, session.planning()));
      }
    }
    boolean isOneExpression = expressions.size() == 1 && columns.isEmpty();
    if (isOneExpression && !create.kinds().isEmpty()) {
      throw OrreryException.notSupported(
          "when building statistics on a single expression, statistics kinds may not be"
              + " specified");
    }
    String kinds = kinds(create.kinds());
    if (!isOneExpression && columns.size() + expressions.size() < 2) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION, "extended statistics require at least 2 columns");
    }
    requireDistinct(columns, "column name");
    requireDistinct(expressions, "expression");
    columns.sort(null);
    read.addAll(columns);
    for (String sql : expressions) {
      ColumnReferences.of(sql).forEach(each -> read.add(column(table, each).number()));
    }
    return new ExtendedStatistics(
        (int) session.tables().catalog().allocateOids(1),
        schema.oid(),
        create.name().name(),
        session.currentRole().oid(),
        -1,
        isOneExpression ? "" : kinds,
        columns,
        expressions,
        List.copyOf(read));
  }

  private static void requireDistinct(List<?> parts, String noun) {
    if (new HashSet<>(parts).size() < parts.size()) {
      throw OrreryException.of(
          SqlState.DUPLICATE_COLUMN, "duplicate %s in statistics definition", noun);
    }
  }

  private static ColumnEntry column(TableEntry table, String name) {
    ColumnEntry column = table.column(name);
    if (column == null && NewColumns.SYSTEM_COLUMNS.contains(name)) {
      throw OrreryException.notSupported("statistics creation on system columns is not supported");
    }
    if (column == null) {
      throw ColumnErrors.undefined(name);
    }
    return column;
  }

  private static String kinds(List<String> names) {
    var kinds = new TreeSet<Character>();
    for (String name : names) {
      kinds.add(
          switch (name) {
            case "ndistinct" -> 'd';
            case "dependencies" -> 'f';
            case "mcv" -> 'm';
            default ->
                throw OrreryException.of(
                    SqlState.SYNTAX_ERROR, "unrecognized statistics kind \"%s\"", name);
          });
    }
    var text = new StringBuilder();
    kinds.forEach(text::append);
    return text.isEmpty() ? ExtendedStatistics.ALL_KINDS : text.toString();
  }

  private StorageSettingsEntry settings(TableEntry table) {
    StorageSettingsEntry settings = session.catalog().storageSettings(table.oid());
    return settings == null ? StorageSettingsEntry.none(table.oid()) : settings;
  }

  /** Puts one object in the place of another; null for none. */
  private void put(
      TableEntry table, @Nullable ExtendedStatistics before, @Nullable ExtendedStatistics after) {
    var change = new CatalogChange(session.catalog()).dependOn(table);
    SchemaEntry schema = after == null ? null : session.catalog().schema(after.schemaOid());
    if (schema != null) {
      change.dependOn(schema);
    }
    List<ExtendedStatistics> all =
        Stream.concat(
                settings(table).statistics().stream().filter(each -> !each.equals(before)),
                Stream.ofNullable(after))
            .toList();
    change.put(settings(table).withStatistics(all));
    CommentEntry comment =
        before == null || after != null
            ? null
            : session.catalog().comment(SystemClasses.PG_STATISTIC_EXT, before.oid());
    session.apply(comment == null ? change : change.remove(comment));
  }

  private boolean isUsed(int schemaOid, String name) {
    return find(schemaOid, name) != null;
  }

  private @Nullable Found find(int schemaOid, String name) {
    CatalogValue catalog = session.catalog();
    for (StorageSettingsEntry settings : catalog.all(StorageSettingsEntry.class)) {
      for (ExtendedStatistics each : settings.statistics()) {
        if (each.name().equals(name) && each.schemaOid(catalog, settings.oid()) == schemaOid) {
          return new Found(TableTree.table(catalog, settings.oid()), schemaOid, each);
        }
      }
    }
    return null;
  }

  private @Nullable Found find(QualifiedName name) {
    for (int schema : Names.searched(session, name)) {
      Found found = find(schema, name.name());
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private static OrreryException missing(QualifiedName name) {
    return OrreryException.of(
        SqlState.UNDEFINED_OBJECT, "statistics object \"%s\" does not exist", name.display());
  }

  /** The object of a name; {@code 42704} when there is none. */
  private Found existing(QualifiedName name) {
    Found found = find(name);
    if (found == null) {
      throw missing(name);
    }
    return found;
  }

  /** The object of a name, which the user must own. */
  public Found owned(QualifiedName name) {
    Found found = existing(name);
    session
        .permissions()
        .requireOwner(SecuredObject.of(found.statistics()).withName(name.display()));
    return found;
  }

  private boolean skips(boolean ifExists, QualifiedName name) {
    if (!ifExists || find(name) != null) {
      return false;
    }
    session.notice(Notice.notice(missing(name).getMessage() + ", skipping"));
    return true;
  }

  /** DROP STATISTICS; its tag. */
  public String drop(DdlStatement.Drop drop) {
    for (ObjectReference object : drop.objects()) {
      if (!skips(drop.ifExists(), object.name())) {
        Found found = existing(object.name());
        session
            .permissions()
            .requireDropper(
                SecuredObject.of(found.statistics()).withName(object.name().display()),
                found.schemaOid());
        new Drops(session)
            .drop(
                List.of(ObjectAddress.of(SystemClasses.PG_STATISTIC_EXT, found.statistics().oid())),
                drop.cascade());
      }
    }
    return "DROP STATISTICS";
  }

  /** ALTER STATISTICS … SET STATISTICS; its tag. */
  public String alter(AlterStatement.AlterStatistics alter) {
    if (!skips(alter.ifExists(), alter.name())) {
      Found found = owned(alter.name());
      int target = new ColumnStorage(session).target(alter.target());
      put(found.table(), found.statistics(), found.statistics().withTarget(target));
    }
    return "ALTER STATISTICS";
  }

  /** ALTER STATISTICS … RENAME TO; its tag. */
  public String rename(AlterStatement.RenameObject rename) {
    Found found = existing(rename.object().name());
    session.permissions().requireOwner(SecuredObject.of(found.statistics()));
    return place(found, found.schemaOid(), rename.newName());
  }

  /** ALTER STATISTICS … SET SCHEMA; its tag. */
  public String move(AlterStatement.SetSchema move) {
    Found found = existing(move.object().name());
    int schema =
        Names.schema(session.catalog(), move.newSchema(), OrreryException.NO_POSITION).oid();
    if (schema == found.schemaOid()) {
      return "ALTER STATISTICS";
    }
    session.permissions().requireOwner(SecuredObject.of(found.statistics()));
    return place(found, schema, found.statistics().name());
  }

  private String place(Found found, int schemaOid, String name) {
    session.permissions().requireCreate(schemaOid);
    if (isUsed(schemaOid, name)) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT,
          "statistics object \"%s\" already exists in schema \"%s\"",
          name,
          SqlNames.schema(session.catalog(), schemaOid));
    }
    put(found.table(), found.statistics(), found.statistics().withPlace(schemaOid, name));
    return "ALTER STATISTICS";
  }

  /** ALTER STATISTICS … OWNER TO; its tag. */
  public String changeOwner(AlterStatement.ChangeOwner change) {
    Found found = existing(change.object().name());
    RoleEntry owner = Roles.find(session, change.newOwner());
    new Ownership(session)
        .checkGiven(SecuredObject.of(found.statistics()), owner, found.schemaOid());
    put(found.table(), found.statistics(), found.statistics().withOwner(owner.oid()));
    return "ALTER STATISTICS";
  }
}
