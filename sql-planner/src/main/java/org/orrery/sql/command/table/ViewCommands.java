package org.orrery.sql.command.table;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.TypeNames;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.cagg.AggregateChanges;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowTypes;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.UniqueName;
import org.orrery.sql.catalog.ViewEntry;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.DdlStatement.CreateView;
import org.orrery.sql.parser.ast.Persistence;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.privilege.RowReader;
import org.orrery.sql.session.NamedRelation;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.PlanningContext;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TemporaryTables;
import org.orrery.sql.session.TypeFinder;
import org.orrery.sql.table.NewColumns;
import org.orrery.sql.table.TypeChange;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;

/** CREATE VIEW. */
public final class ViewCommands {

  private final SessionAccess session;

  public ViewCommands(SessionAccess session) {
    this.session = session;
  }

  public String create(CreateView create) {
    if (create.options().stream().anyMatch(TimescaleOptions::isOurs)) {
      throw OrreryException.notSupported("cannot create continuous aggregate with CREATE VIEW")
          .withHint("Use CREATE MATERIALIZED VIEW to create a continuous aggregate.");
    }
    checkForm(create);
    List<String> options = ViewOptions.of(create.options(), create.checkOption());
    // Policies count when the view is read, not when it is made.
    PlanningContext planning = session.planning().as(RowReader.SERVER);
    PlannedStatement plan = session.planView(create.query());
    SchemaEntry schema =
        TemporaryTables.creationSchema(session, create.name(), persistence(create, plan));
    String name = create.name().name();
    session.reserve(UniqueName.ofRelation(schema.oid(), name));
    Relation existing = session.catalog().relation(schema.oid(), name);
    boolean isTaken = Names.isTaken(session.catalog(), schema.oid(), name);
    if (isTaken && !(create.orReplace() && existing instanceof ViewEntry)) {
      NamedRelation other =
          NamedRelation.find(
              session, new QualifiedName(List.of(schema.name(), name), create.position()));
      throw other == null || !create.orReplace() ? Names.duplicate(name) : other.isNot("a view");
    }
    if (existing != null && AggregateChanges.isAggregate(session.catalog(), existing)) {
      throw AggregateChanges.viewCommand("CREATE OR REPLACE VIEW");
    }
    List<ResultColumn> results = plan.columns() == null ? List.of() : plan.columns();
    if (create.columns().size() > results.size()) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "CREATE VIEW specifies more column names than columns");
    }
    var columns = new ArrayList<ColumnEntry>();
    var names = new HashSet<String>();
    for (int i = 0; i < results.size(); i++) {
      ResultColumn result = results.get(i);
      String label = i < create.columns().size() ? create.columns().get(i) : result.name();
      if (!names.add(label)) {
        throw ColumnErrors.repeated(label);
      }
      // A replaced view keeps the defaults of its columns.
      String defaultSql =
          existing != null && i < existing.columns().size()
              ? existing.columns().get(i).defaultSql()
              : null;
      columns.add(
          new ColumnEntry(
                  i + 1, label, result.declared(), result.typmod(), false, defaultSql, false, null)
              .withCollation(NewColumns.collationOf(result, label, true)));
    }
    columns.forEach(
        column -> TypeFinder.use(session, TableDefinition.declared(session.catalog(), column)));
    int oid = existing == null ? (int) session.tables().catalog().allocateOids(1) : existing.oid();
    var view =
        new ViewEntry(
            oid,
            schema.oid(),
            name,
            existing instanceof ViewEntry old ? old.ownerOid() : session.currentRole().oid(),
            columns,
            session.planner().storedQuery(create.query(), planning),
            options);
    if (view.checkOption() != ViewEntry.UNCHECKED) {
      session.planner().checkWritable(view, planning);
    }
    if (existing instanceof ViewEntry old) {
      session.permissions().requireOwner(old);
      checkReplaces(old, view);
    }
    put(view, schema, existing != null && existing.columns().size() < columns.size());
    return "CREATE VIEW";
  }

  /** A view that has got more columns changes its row type. */
  private void put(ViewEntry view, SchemaEntry schema, boolean isWider) {
    new TypeChange(session, isWider ? List.of(RowTypes.oid(view)) : List.of())
        .apply(new CatalogChange(session.catalog()).dependOn(schema).put(view));
  }

  /** A view of what is temporary is temporary, too. */
  private Persistence persistence(CreateView create, PlannedStatement plan) {
    boolean isTemporary =
        create.persistence() != Persistence.TEMPORARY && TemporaryTables.isReadBy(session, plan);
    if (isTemporary) {
      session.notice(
          Notice.notice("view \"" + create.name().name() + "\" will be a temporary view"));
    }
    return isTemporary ? Persistence.TEMPORARY : create.persistence();
  }

  private String typeName(ColumnEntry column) {
    return TypeNames.format(
        TableDefinition.declared(session.catalog(), column),
        column.domainOid() == 0 ? column.typmod() : -1);
  }

  private void checkReplaces(ViewEntry old, ViewEntry view) {
    if (view.columns().size() < old.columns().size()) {
      throw OrreryException.of(SqlState.INVALID_TABLE_DEFINITION, "cannot drop columns from view");
    }
    for (int i = 0; i < old.columns().size(); i++) {
      ColumnEntry before = old.columns().get(i);
      ColumnEntry after = view.columns().get(i);
      if (!before.name().equals(after.name())) {
        throw OrreryException.of(
                SqlState.INVALID_TABLE_DEFINITION,
                "cannot change name of view column \"%s\" to \"%s\"",
                before.name(),
                after.name())
            .withHint(
                "Use ALTER VIEW ... RENAME COLUMN ... to change name of view column instead.");
      }
      // Views of former versions have modifiers that a cast without one should have taken away.
      // They also lack the domain of a function's result, and with it the domain's modifier.
      boolean gainsDomain =
          before.typmod() < 0 && before.domainOid() == 0 && after.domainOid() != 0;
      boolean isOtherModifier =
          before.typmod() != after.typmod() && after.typmod() >= 0 && !gainsDomain;
      boolean losesDomain = before.domainOid() != 0 && before.domainOid() != after.domainOid();
      if (before.type() != after.type() || isOtherModifier || losesDomain) {
        throw OrreryException.of(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot change data type of view column \"%s\" from %s to %s",
            before.name(),
            typeName(before),
            typeName(after));
      }
      if (before.collationOid() != after.collationOid()) {
        throw OrreryException.of(
            SqlState.INVALID_TABLE_DEFINITION,
            "cannot change collation of view column \"%s\" from \"%s\" to \"%s\"",
            before.name(),
            ColumnCollations.entry(session.catalog(), before.collationOid()).name(),
            ColumnCollations.entry(session.catalog(), after.collationOid()).name());
      }
    }
  }

  private static void checkForm(DdlStatement.CreateView create) {
    if (create.query().isSelectInto()) {
      throw OrreryException.notSupported("views must not contain SELECT INTO");
    }
    if (create.persistence() == Persistence.UNLOGGED) {
      throw OrreryException.of(
          SqlState.SYNTAX_ERROR, "views cannot be unlogged because they do not have storage");
    }
  }
}
