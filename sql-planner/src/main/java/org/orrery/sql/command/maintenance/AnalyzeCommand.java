package org.orrery.sql.command.maintenance;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.LongVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ExtendedStatistics;
import org.orrery.sql.catalog.RelationStorageEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.TableAnalysis;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TypeEquality;
import org.orrery.sql.exec.operator.Executor;
import org.orrery.sql.function.scalar.DatumSizes;
import org.orrery.sql.inheritance.TableTree;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.statistics.CommandProgress.Command;
import org.orrery.sql.statistics.CommandProgress.Phase;
import org.orrery.sql.statistics.DatabaseCounters;
import org.orrery.sql.statistics.RowCounters;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableCounts;

/** Records the results of VACUUM and ANALYZE in the catalog. */
final class AnalyzeCommand {

  /** Rows of a sample, as many as PostgreSQL takes by default. */
  private static final int SAMPLE_ROWS = 30_000;

  /** Above this share of the rows, the number of different values is taken to grow with them. */
  private static final double GROWING_SHARE = 0.1;

  private final SessionAccess session;

  AnalyzeCommand(SessionAccess session) {
    this.session = session;
  }

  /** Looks at a table, and for ANALYZE at the wanted columns. */
  void run(TableEntry table, boolean isVacuum, boolean isAnalyze, List<ColumnEntry> named) {
    Command command = isAnalyze ? Command.ANALYZE : Command.VACUUM;
    try (var _ = session.progress().begin(command, table.oid())) {
      look(table, isVacuum, isAnalyze, named);
    }
  }

  private void look(
      TableEntry table, boolean isVacuum, boolean isAnalyze, List<ColumnEntry> named) {
    RelationStorageEntry storage = RelationStorageEntry.of(session.catalog(), table.oid());
    List<ColumnEntry> wanted =
        named.stream()
            .filter(each -> storage.column(each.number()).statisticsTarget() != 0)
            .toList();
    StorageSettingsEntry settings = session.catalog().storageSettings(table.oid());
    if (settings == null) {
      settings = StorageSettingsEntry.none(table.oid());
    }
    TableAnalysis before = settings.analysis();
    long now = session.planning().evaluation().statementMicros();
    boolean isPartitioned = TableTree.isPartitioned(session.catalog(), table);
    String own = new RowChecks(session).own(table);
    String tree = new RowChecks(session).name(table);
    // The rows of a hypertable are its chunks'.
    boolean hasRows = table.hypertable() == null;
    var counts = new TableCounts(session);
    long rows = hasRows ? counts.rows(isPartitioned ? tree : own) : -1;
    int pages = counts.pages(table, rows);
    boolean isTree = TableTree.isRoot(session.catalog(), table);
    var after =
        new TableAnalysis(
            isPartitioned && !isAnalyze ? before.rows() : rows,
            !isPartitioned ? pages : isAnalyze ? -1 : before.pages(),
            before.vacuums() + (isVacuum ? 1 : 0),
            isVacuum ? now : before.vacuumedMicros(),
            before.analyses() + (isAnalyze ? 1 : 0),
            isAnalyze ? now : before.analyzedMicros(),
            isAnalyze && !isPartitioned
                ? overridden(
                    columns(own, hasRows ? rows : counts.rows(own), wanted, before.columns()),
                    storage,
                    "n_distinct=")
                : before.columns(),
            isAnalyze && isTree
                ? overridden(
                    columns(
                        tree,
                        isPartitioned ? rows : counts.rows(tree),
                        wanted,
                        before.treeColumns()),
                    storage,
                    "n_distinct_inherited=")
                : before.treeColumns(),
            isAnalyze ? joints(table, settings, wanted) : before.joints());
    session.apply(
        new CatalogChange(session.catalog()).dependOn(table).put(settings.withAnalysis(after)));
    RowCounters written =
        session.planning().evaluation().session(DatabaseCounters.class).table(table.oid());
    if (isVacuum) {
      written.vacuumed();
    }
    if (isAnalyze && named.size() == table.columns().size()) {
      written.analyzed();
    }
  }

  /** The figures with the numbers of different values that an option of their columns sets. */
  private static List<TableAnalysis.Column> overridden(
      List<TableAnalysis.Column> found, RelationStorageEntry storage, String prefix) {
    var columns = new ArrayList<TableAnalysis.Column>();
    for (TableAnalysis.Column each : found) {
      float distinct =
          storage.column(each.number()).options().stream()
              .filter(option -> option.startsWith(prefix))
              .map(option -> Float.parseFloat(option.substring(prefix.length())))
              .filter(number -> number != 0)
              .findAny()
              .orElse(each.distinct());
      columns.add(
          new TableAnalysis.Column(
              each.number(), each.nulls(), each.width(), distinct, each.spread()));
    }
    return columns;
  }

  /** New figures for the wanted columns of a FROM item, and the former ones for the others. */
  private List<TableAnalysis.Column> columns(
      String source, long rows, List<ColumnEntry> wanted, List<TableAnalysis.Column> former) {
    var columns = new ArrayList<>(former);
    columns.removeIf(each -> wanted.stream().anyMatch(column -> column.number() == each.number()));
    if (rows > 0) {
      session.progress().enter(Phase.WORKING, () -> rows * wanted.size());
      for (ColumnEntry column : wanted) {
        TableAnalysis.Column found = column(source + sample(rows), column, rows);
        if (found != null) {
          columns.add(found);
        }
        session.progress().advance(rows);
      }
    }
    return columns;
  }

  private static String sample(long rows) {
    return rows <= SAMPLE_ROWS
        ? ""
        : " TABLESAMPLE BERNOULLI (" + Math.max(100.0 * SAMPLE_ROWS / rows, 1e-6) + ")";
  }

  /**
   * New figures for a table's statistics objects, and the former ones of those that need other
   * columns.
   */
  private List<TableAnalysis.Joint> joints(
      TableEntry table, StorageSettingsEntry settings, List<ColumnEntry> wanted) {
    session.progress().enter(Phase.CHECKING);
    var joints = new ArrayList<TableAnalysis.Joint>();
    List<Integer> numbers = Each.mapped(wanted, ColumnEntry::number);
    for (ExtendedStatistics object : settings.statistics()) {
      boolean isCovered = numbers.containsAll(object.columns());
      if (isCovered && object.target() != 0) {
        if (!TableTree.isPartitioned(session.catalog(), table) && table.hypertable() == null) {
          session.maintain(table, () -> addJoint(table, object, false, joints));
        }
        if (TableTree.isRoot(session.catalog(), table) || table.hypertable() != null) {
          session.maintain(table, () -> addJoint(table, object, true, joints));
        }
        continue;
      }
      settings.analysis().joints().stream()
          .filter(each -> each.oid() == object.oid())
          .forEach(joints::add);
      if (!isCovered) {
        Catalog catalog = session.catalog();
        session.notice(
            Notice.warning(
                SqlState.INVALID_OBJECT_DEFINITION,
                "statistics object \"%s.%s\" could not be computed for relation \"%s.%s\""
                    .formatted(
                        SqlNames.schema(catalog, object.schemaOid(catalog, table.oid())),
                        object.name(),
                        SqlNames.schema(catalog, table.schemaOid()),
                        table.name())));
      }
    }
    return joints;
  }

  private void addJoint(
      TableEntry table,
      ExtendedStatistics object,
      boolean isInherited,
      List<TableAnalysis.Joint> joints) {
    String source =
        isInherited ? new RowChecks(session).name(table) : new RowChecks(session).own(table);
    long rows = new TableCounts(session).rows(source);
    if (rows == 0) {
      return;
    }
    String from = source + sample(rows);
    var values = new ArrayList<String>();
    var numbers = new ArrayList<>(object.columns());
    numbers.forEach(number -> values.add(Deparser.identifier(table.column(number).name())));
    boolean hasOrder =
        numbers.stream().allMatch(each -> TypeEquality.hasOrder(table.column(each).type()));
    var expressions = new ArrayList<TableAnalysis.Column>();
    for (int i = 0; i < object.expressions().size(); i++) {
      values.add("(" + object.expressions().get(i) + ")");
      numbers.add(-1 - i);
      String query = "SELECT " + values.getLast() + " AS v FROM " + from;
      SqlType type =
          Objects.requireNonNull(new InternalStatements(session).plan(query).columns())
              .getFirst()
              .type();
      if (type.variety() == SqlType.Variety.PSEUDO) {
        // Nothing tells whether the fields of an anonymous row can be compared.
        hasOrder = false;
        continue;
      }
      hasOrder &= TypeEquality.hasOrder(type);
      TableAnalysis.Column found =
          column(
              "(" + query + ") AS e", new ColumnEntry(1, "v", type, -1, false, null, null), rows);
      if (found != null) {
        expressions.add(
            new TableAnalysis.Column(
                i, found.nulls(), found.width(), found.distinct(), found.spread()));
      }
    }
    var sample = new JointSample(numbers);
    String kinds = values.size() < 2 || !hasOrder ? "" : object.kinds();
    if (!kinds.isEmpty()) {
      PlannedStatement plan = new InternalStatements(session).plan(JointSample.query(values, from));
      Executor.run(plan.plan(), session.execution(List.of(), session.snapshot()), sample::add);
    }
    int target = object.target() < 0 ? ValueSpread.TARGET : object.target();
    joints.add(
        new TableAnalysis.Joint(
            object.oid(),
            object.read(),
            isInherited,
            kinds.contains("d") ? sample.distinct(rows) : null,
            kinds.contains("f") ? sample.dependencies() : null,
            kinds.contains("m") ? sample.common(target, rows <= SAMPLE_ROWS) : List.of(),
            expressions));
  }

  /** The figures of a column in a FROM item that is a sample of some rows. */
  private TableAnalysis.@Nullable Column column(String sample, ColumnEntry column, long rows) {
    String from = " FROM " + sample;
    boolean isComparable = TypeEquality.exists(column.type());
    ValueSpread spread =
        isComparable && isOrdered(column.type()) ? new ValueSpread(column.type()) : null;
    SampleCounts counts = spread == null ? null : readSorted(column, from, spread);
    if (counts == null || !isEqualByType(column)) {
      counts = countGroups(column, from, isComparable);
    }
    long seen = counts.seen();
    if (seen == 0) {
      return null;
    }
    long seenValues = seen - counts.nulls();
    long values = Math.round((double) rows * seenValues / seen);
    double distinct =
        isComparable ? distinct(seenValues, counts.different(), counts.once(), values) : 0;
    return new TableAnalysis.Column(
        column.number(),
        (float) counts.nulls() / seen,
        counts.width(),
        (float) (distinct > GROWING_SHARE * rows ? -distinct / rows : distinct),
        spread == null ? null : spread.finish(seen, rows <= SAMPLE_ROWS));
  }

  private SampleCounts countGroups(ColumnEntry column, String from, boolean isComparable) {
    String value = Deparser.identifier(column.name());
    String groups =
        isComparable
            ? "SELECT " + value + " AS v, count(*) AS n" + from + " GROUP BY 1"
            : "SELECT " + value + " AS v, 1 AS n" + from;
    List<Object> found =
        numbers(
            "SELECT coalesce(sum(n), 0)::int8, "
                + " coalesce(sum(n) FILTER (WHERE v IS NOT DISTINCT FROM NULL), 0)::int8,"
                + " count(v), count(v) FILTER (WHERE n = 1),"
                + " coalesce(trunc(avg(pg_column_size(v))), 0)::int8 FROM ("
                + groups
                + ") AS g");
    return new SampleCounts(
        (Long) found.get(0),
        (Long) found.get(1),
        (Long) found.get(2),
        (Long) found.get(3),
        ((Long) found.get(4)).intValue());
  }

  /**
   * Gives a column's values to {@code spread} in their order, and counts them on the way. Of long
   * strings only the size is read.
   */
  private SampleCounts readSorted(ColumnEntry column, String from, ValueSpread spread) {
    String name = Deparser.identifier(column.name());
    String kept =
        DatumSizes.isByLength(column.type())
            ? "CASE WHEN octet_length(%1$s) <= %2$d THEN %1$s END"
                .formatted(name, ValueSpread.VALUE_BYTES_MAX)
            : name;
    PlannedStatement plan =
        new InternalStatements(session)
            .plan(
                ("SELECT v, count(v) OVER (ROWS UNBOUNDED PRECEDING), size FROM (SELECT %s AS v,"
                        + " pg_column_size(%s) AS size%s OFFSET 0) AS s ORDER BY 1, 2")
                    .formatted(kept, name, from));
    var counts = new SampleCounts.OfSorted(column.type());
    Executor.run(
        plan.plan(),
        session.execution(List.of(), session.snapshot()),
        batch -> {
          for (int i = 0; i < batch.size(); i++) {
            int row = batch.position(i);
            counts.add(batch.column(0), (LongVector) batch.column(2), row);
            Object value = batch.column(0).get(row);
            if (value != null) {
              spread.add(value, ((LongVector) batch.column(1)).getLong(row) - 1);
            }
          }
        });
    return counts.finish();
  }

  /** Whether a built-in type alone says which of a column's values are equal. */
  private boolean isEqualByType(ColumnEntry column) {
    return !column.type().isDefined()
        && ColumnCollations.of(session.catalog(), column.collationOid()).isDeterministic();
  }

  /** Whether values can be sorted, and written without looking names up. */
  private static boolean isOrdered(SqlType type) {
    return ("BDENSTIV".indexOf(type.category()) >= 0 && !type.name().startsWith("reg"))
        || type == BuiltinTypes.UUID
        || type == BuiltinTypes.BYTEA;
  }

  /**
   * How many different values a table has.
   *
   * @param seen values in a sample
   * @param different how many of them differ
   * @param once how many of them came once
   * @see <a href="https://dl.acm.org/doi/10.5555/645920.673295">Haas et al., Sampling-based
   *     estimation of the number of distinct values</a>, the estimator Duj1
   */
  static double distinct(long seen, long different, long once, long rows) {
    if (seen == 0 || seen >= rows) {
      return different;
    }
    if (once == seen) {
      return rows;
    }
    double estimate = (double) seen * different / (seen - once + (double) once * seen / rows);
    return Math.clamp(Math.rint(estimate), (double) different, (double) rows);
  }

  /** The one row that a query of ours gives. */
  private List<Object> numbers(String sql) {
    PlannedStatement plan = new InternalStatements(session).plan(sql);
    var values = new ArrayList<Object>();
    Executor.run(
        plan.plan(),
        session.execution(List.of(), session.snapshot()),
        batch -> {
          for (int i = 0; i < batch.columns().length; i++) {
            Object value = batch.column(i).get(batch.position(0));
            values.add(value == null ? Long.valueOf(0) : value);
          }
        });
    return values;
  }
}
