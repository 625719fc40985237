package org.orrery.sql.command.table;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.Columnstore;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.job.policy.ColumnstorePolicy;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.columnstore.ColumnstoreOptions;
import org.orrery.sql.timeseries.columnstore.EncodedNumbers;
import org.orrery.sql.timeseries.hypertable.DimensionInfo;
import org.orrery.sql.timeseries.hypertable.HypertableCreation;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions;
import org.orrery.sql.timeseries.hypertable.TimescaleOptions.Topic;

/** {@code CREATE TABLE … WITH (timescaledb.hypertable, …)}: a new table becomes a hypertable. */
final class HypertableOptions {

  private static final Set<Topic> TOPICS = EnumSet.complementOf(EnumSet.of(Topic.MERGED_INTERVAL));

  private final TimescaleOptions options;

  private HypertableOptions(TimescaleOptions options) {
    this.options = options;
  }

  /**
   * Reads a new table's options.
   *
   * @return null for a plain table
   * @throws OrreryException {@code 22023}, {@code 42P08}, {@code 42703} for options that ask for
   *     less than a hypertable
   */
  static @Nullable HypertableOptions of(List<Option> all) {
    TimescaleOptions options = TimescaleOptions.of(all, TOPICS);
    if (options.flag(Topic.HYPERTABLE, false)) {
      return new HypertableOptions(options);
    }
    if (options.hasOther(Topic.HYPERTABLE)) {
      throw OrreryException.of(
              SqlState.UNDEFINED_COLUMN, "timescaledb options requires hypertable option")
          .withHint("Use \"timescaledb.hypertable\" to enable creating a hypertable.");
    }
    return null;
  }

  /** Makes a table that has just been created a hypertable. */
  void apply(SessionAccess session, int tableOid) {
    TableEntry table = table(session, tableOid);
    String column = options.text(Topic.PARTITION_COLUMN);
    var dimension =
        new DimensionInfo(
            true,
            column == null ? chosen(session, table) : column,
            options.text(Topic.CHUNK_INTERVAL),
            null);
    var request =
        new HypertableCreation.Request(
            Integer.toUnsignedLong(tableOid),
            dimension.request(),
            null,
            options.text(Topic.CHUNK_SCHEMA),
            options.text(Topic.CHUNK_PREFIX),
            options.flag(Topic.DEFAULT_INDEXES, true),
            false,
            false);
    new HypertableCreation(session.planning().evaluation(), request).run(0);
    if (options.flag(Topic.COLUMNSTORE, true)) {
      enableColumnstore(session, table(session, tableOid));
    }
  }

  private static TableEntry table(SessionAccess session, int oid) {
    if (session.catalog().relation(oid) instanceof TableEntry table) {
      return table;
    }
    throw Invariant.broken("the new table is not there");
  }

  /** The first column that holds timestamps. */
  private static String chosen(SessionAccess session, TableEntry table) {
    for (ColumnEntry column : table.columns()) {
      if (column.type() == BuiltinTypes.TIMESTAMPTZ || column.type() == BuiltinTypes.TIMESTAMP) {
        session.notice(
            Notice.notice("using column \"" + column.name() + "\" as partitioning column")
                .withHint(
                    "Use \"timescaledb.partition_column\" to specify a different column to use as"
                        + " partitioning column."));
        return column.name();
      }
    }
    throw OrreryException.of(SqlState.UNDEFINED_COLUMN, "partition column could not be determined")
        .withHint("Use \"timescaledb.partition_column\" to specify the column to use.");
  }

  private void enableColumnstore(SessionAccess session, TableEntry table) {
    Columnstore settings = ColumnstoreOptions.ofNew(session, table, options);
    EncodedNumbers.skipHypertable(session);
    session.put(
        table.withHypertable(Hypertables.of(table).withColumnstore(settings)).nextVersion());
    ColumnstorePolicy.addDefault(session.planning().evaluation(), table(session, table.oid()));
  }
}
