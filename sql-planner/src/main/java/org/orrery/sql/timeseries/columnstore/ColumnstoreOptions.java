package org.orrery.sql.timeseries.columnstore;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.AlterTableCommand;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.SortItem;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.TimeDimension;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions.Topic;

/** ALTER TABLE … SET (timescaledb.…) and RESET of a hypertable's columnstore settings. */
public final class ColumnstoreOptions {

  private static final Set<Topic> TOPICS =
      EnumSet.of(
          Topic.COLUMNSTORE,
          Topic.SEGMENT_BY,
          Topic.ORDER_BY,
          Topic.MERGED_INTERVAL,
          Topic.CHUNK_INTERVAL,
          Topic.SPARSE_INDEX,
          Topic.DIRECT_COMPRESS);

  static final OperatorClasses CLASSES = new OperatorClasses();

  private final SessionAccess session;
  private final TableEntry table;
  private final List<ColumnEntry> defaultOrder;

  public ColumnstoreOptions(SessionAccess session, TableEntry table) {
    this(session, table, List.of());
  }

  /**
   * The options of a table whose order is given when the columnstore is enabled.
   *
   * @param defaultOrder the columns that rows are ordered by unless others are given; empty when
   *     that is left open
   */
  public ColumnstoreOptions(
      SessionAccess session, TableEntry table, List<ColumnEntry> defaultOrder) {
    this.session = session;
    this.table = table;
    this.defaultOrder = List.copyOf(defaultOrder);
  }

  /** Runs the command. The caller handles the options that do not belong to TimescaleDB. */
  public void run(AlterTableCommand.RelationOptions command) {
    TimescaleOptions options = TimescaleOptions.of(command.options(), TOPICS);
    if (options.isEmpty()) {
      return;
    }
    TableEntry.Hypertable hypertable = table.hypertable();
    if (hypertable == null) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE,
          "timescaledb table options can only be specified for hypertables");
    }
    Columnstore before = hypertable.columnstore();
    Columnstore after = command.reset() ? reset(before, options) : set(before, options);
    TableEntry.Hypertable changed = hypertable.withColumnstore(after);
    String interval = options.text(Topic.CHUNK_INTERVAL);
    if (interval != null) {
      changed =
          changed.withInterval(
              TimeDimension.interval(
                  session.planning().evaluation(),
                  table.valuesOf(hypertable.time()).type(),
                  interval));
    }
    if (isAboutColumnstore(options)) {
      check(after, !command.reset() && before.isEnabled() && isAboutLayout(options));
    }
    if (after.isEnabled() && !before.isEnabled()) {
      EncodedNumbers.skipHypertable(session);
    }
    if (!changed.equals(hypertable)) {
      session.put(table.withHypertable(changed).nextVersion());
    }
  }

  private static boolean isAboutColumnstore(TimescaleOptions options) {
    return options.has(Topic.COLUMNSTORE)
        || options.has(Topic.MERGED_INTERVAL)
        || isAboutLayout(options);
  }

  /** Whether options say how the rows of converted chunks are kept. */
  private static boolean isAboutLayout(TimescaleOptions options) {
    return options.has(Topic.SEGMENT_BY)
        || options.has(Topic.ORDER_BY)
        || options.has(Topic.SPARSE_INDEX);
  }

  private static Columnstore reset(Columnstore before, TimescaleOptions options) {
    for (Topic topic : TOPICS) {
      boolean isResettable =
          topic == Topic.SEGMENT_BY || topic == Topic.ORDER_BY || topic == Topic.SPARSE_INDEX;
      Option option = options.get(topic);
      if (option != null && !isResettable) {
        throw OrreryException.notSupported(
                "only columnstore options segmentby and orderby can be reset")
            .at(option.position());
      }
    }
    return new Columnstore(
        before.isEnabled(),
        options.has(Topic.SEGMENT_BY) ? null : before.segmentBy(),
        options.has(Topic.ORDER_BY) ? null : before.orderBy(),
        before.chunkInterval(),
        options.has(Topic.SPARSE_INDEX) ? List.of() : before.sparseIndexes());
  }

  /** The settings of a new hypertable. */
  public static Columnstore ofNew(
      SessionAccess session, TableEntry table, TimescaleOptions options) {
    var reader = new ColumnstoreOptions(session, table);
    Columnstore settings = reader.set(Columnstore.ON, options);
    reader.checkColumns(settings);
    return settings;
  }

  private Columnstore set(Columnstore before, TimescaleOptions options) {
    String sparse = options.text(Topic.SPARSE_INDEX);
    String segmentBy = options.text(Topic.SEGMENT_BY);
    String orderBy = options.text(Topic.ORDER_BY);
    String interval = options.text(Topic.MERGED_INTERVAL);
    if (!options.flag(Topic.COLUMNSTORE, true)) {
      return Columnstore.OFF;
    }
    var after =
        new Columnstore(
            isAboutColumnstore(options) || before.isEnabled(),
            segmentBy == null ? before.segmentBy() : segmentBy(segmentBy),
            orderBy == null ? before.orderBy() : orderBy(orderBy),
            interval == null ? before.chunkInterval() : chunkInterval(interval),
            sparse == null ? before.sparseIndexes() : new SparseIndexes(table).read(sparse));
    if (orderBy != null) {
      return endingInTime(after);
    }
    return after.isEnabled() ? ordered(after) : after;
  }

  /** Adds the time column, latest first, to an order that lacks it. */
  private Columnstore endingInTime(Columnstore settings) {
    int time = Objects.requireNonNull(table.hypertable()).timeColumn();
    if (settings.uses(time)) {
      return settings;
    }
    var columns = new ArrayList<>(Objects.requireNonNull(settings.orderBy()));
    columns.add(new Columnstore.Order(time, true, true));
    return settings.orderedBy(columns);
  }

  /** With the default order where none was given that goes with the other columns. */
  private Columnstore ordered(Columnstore settings) {
    List<Integer> segmentBy = Objects.requireNonNullElse(settings.segmentBy(), List.<Integer>of());
    List<Columnstore.Order> given = settings.orderBy();
    boolean isGood =
        given != null && given.stream().noneMatch(each -> segmentBy.contains(each.column()));
    if (defaultOrder.isEmpty() || isGood) {
      return settings;
    }
    List<ColumnEntry> columns =
        defaultOrder.stream().filter(each -> !segmentBy.contains(each.number())).toList();
    session.notice(
        Notice.notice(
            "defaulting compress_orderby to "
                + columns.stream()
                    .map(each -> Deparser.identifier(each.name()))
                    .collect(Collectors.joining(","))));
    return settings.orderedBy(
        columns.stream().map(each -> new Columnstore.Order(each.number(), false, false)).toList());
  }

  /** What chunks may hold that are put together: whole chunks. */
  private long chunkInterval(String text) {
    if (TimeDimension.isZero(text)) {
      return 0;
    }
    TableEntry.Hypertable hypertable = Objects.requireNonNull(table.hypertable());
    long interval =
        TimeDimension.interval(
            session.planning().evaluation(), table.valuesOf(hypertable.time()).type(), text);
    if (interval % hypertable.chunkInterval() != 0) {
      session.notice(
          Notice.warning(
              SqlState.WARNING,
              "compress chunk interval is not a multiple of chunk interval, you should use a factor"
                  + " of chunk interval to merge as much as possible"));
    }
    return interval;
  }

  private void checkColumns(Columnstore after) {
    List<Integer> segmentBy = Objects.requireNonNullElse(after.segmentBy(), List.<Integer>of());
    for (Columnstore.Order order :
        Objects.requireNonNullElse(after.orderBy(), List.<Columnstore.Order>of())) {
      if (segmentBy.contains(order.column())) {
        throw OrreryException.of(
                SqlState.SYNTAX_ERROR,
                "cannot use column \"%s\" for both ordering and segmenting",
                nameOf(order.column()))
            .withHint(
                "Use separate columns for the timescaledb.compress_orderby and"
                    + " timescaledb.compress_segmentby options.");
      }
    }
    new SparseIndexes(table).check(after);
    warnOfKeys(after);
  }

  /** Warns of columns of unique keys that settings leave out: rows are looked up by them. */
  private void warnOfKeys(Columnstore after) {
    if (after.segmentBy() == null || after.orderBy() == null) {
      return;
    }
    session.catalog().indexes(table.oid()).stream()
        .filter(IndexEntry::isUnique)
        .flatMap(index -> index.columns().stream())
        .filter(column -> column != 0 && !after.uses(column))
        .distinct()
        .forEach(
            column ->
                session.notice(
                    Notice.warning(
                        SqlState.WARNING,
                        "column \""
                            + nameOf(column)
                            + "\" should be used for segmenting or ordering")));
  }

  private void check(Columnstore after, boolean isRevised) {
    checkColumns(after);
    boolean isAnyCompressed =
        session.catalog().compressedChunks().stream()
            .anyMatch(chunk -> chunk.tableOid() == table.oid());
    if (!after.isEnabled() && isAnyCompressed) {
      throw OrreryException.notSupported(
          "cannot disable columnstore on hypertable with columnstore chunks");
    }
    if (isRevised && after.isEnabled()) {
      session.notice(
          Notice.notice("updated compression settings will only apply to future compressions")
              .withDetail("Existing compressed chunks will not be recompressed.")
              .withHint("Use compress_chunk(chunk, recompress => true) to recompress."));
    }
  }

  /**
   * {@code 0A000}: chunks of the table cannot be converted.
   *
   * @param about the table as the message names it
   */
  public static OrreryException notEnabled(String about) {
    return OrreryException.notSupported("columnstore not enabled on %s", about)
        .withDetail(
            "It is not possible to convert chunks to columnstore on a hypertable or continuous"
                + " aggregate that does not have columnstore enabled.")
        .withHint(
            "Enable columnstore using ALTER TABLE/MATERIALIZED VIEW with the"
                + " timescaledb.enable_columnstore option.");
  }

  private String nameOf(int column) {
    return table.columns().stream()
        .filter(each -> each.number() == column)
        .map(ColumnEntry::name)
        .findFirst()
        .orElseThrow();
  }

  private List<Integer> segmentBy(String text) {
    var columns = new ArrayList<Integer>();
    String noun = "segmenting";
    for (SortItem item : items(text, noun)) {
      boolean isPlain =
          item.direction() == SortItem.Direction.DEFAULT && item.nulls() == SortItem.Nulls.DEFAULT;
      if (!isPlain) {
        throw unparsable(noun, text);
      }
      int column = column(table, item.expression(), noun, text, "compress_segmentby");
      if (columns.contains(column)) {
        throw duplicate(column, "compress_segmentby");
      }
      columns.add(column);
    }
    return columns;
  }

  private List<Columnstore.Order> orderBy(String text) {
    var columns = new ArrayList<Columnstore.Order>();
    String noun = "ordering";
    for (SortItem item : items(text, noun)) {
      if (item.direction() == SortItem.Direction.USING) {
        throw unparsable(noun, text);
      }
      int column = column(table, item.expression(), noun, text, "compress_orderby");
      if (columns.stream().anyMatch(each -> each.column() == column)) {
        throw duplicate(column, "compress_orderby");
      }
      requireOrdered(table.column(column));
      boolean isDescending = item.direction() == SortItem.Direction.DESC;
      boolean nullsFirst =
          item.nulls() == SortItem.Nulls.DEFAULT
              ? isDescending
              : item.nulls() == SortItem.Nulls.FIRST;
      columns.add(new Columnstore.Order(column, isDescending, nullsFirst));
    }
    return columns;
  }

  private static void requireOrdered(ColumnEntry column) {
    if (CLASSES.find(IndexEntry.BTREE, null, column.type()) == 0) {
      throw OrreryException.of(
              SqlState.UNDEFINED_FUNCTION,
              "invalid ordering column type %s",
              TypeNames.format(column.type(), Typmods.NONE))
          .withDetail("Could not identify a less-than operator for the type.");
    }
  }

  private OrreryException duplicate(int column, String option) {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "duplicate column name \"%s\"", nameOf(column))
        .withHint("The timescaledb.%s option must reference distinct column.".formatted(option));
  }

  /** The items of an option that is written like the list after ORDER BY. */
  static List<SortItem> items(String text, String noun) {
    if (text.isBlank()) {
      return List.of();
    }
    try {
      var statements = PgParser.parse("SELECT 1 ORDER BY " + text);
      if (statements.size() == 1
          && statements.getFirst().statement() instanceof SelectStatement select
          && select.limit() == null
          && select.offset() == null
          && select.locking().isEmpty()) {
        return select.orderBy();
      }
    } catch (OrreryException e) {
      throw unparsable(noun, text).causedBy(e);
    }
    throw unparsable(noun, text);
  }

  static OrreryException unparsable(String noun, String text) {
    return OrreryException.of(
        SqlState.SYNTAX_ERROR, "unable to parse %s option \"%s\"", noun, text);
  }

  /** The number of the column that an item of an option names. */
  static int column(
      TableEntry table, Expression expression, String noun, String text, String option) {
    if (!(expression instanceof Expression.ColumnRef reference) || reference.names().size() != 1) {
      throw unparsable(noun, text);
    }
    ColumnEntry column = table.column(reference.names().getFirst());
    if (column == null) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "column \"%s\" does not exist", reference.names().getFirst())
          .withHint("The timescaledb.%s option must reference a valid column.".formatted(option));
    }
    return column.number();
  }

  /** Refuses what a column of a table with a columnstore cannot undergo. */
  public static @Nullable OrreryException droppingRefused(TableEntry table, ColumnEntry column) {
    TableEntry.Hypertable hypertable = table.hypertable();
    return hypertable != null
            && hypertable.columnstore().isEnabled()
            && hypertable.columnstore().uses(column.number())
        ? OrreryException.notSupported(
            "cannot drop orderby or segmentby column from a hypertable with columnstore enabled")
        : null;
  }
}
