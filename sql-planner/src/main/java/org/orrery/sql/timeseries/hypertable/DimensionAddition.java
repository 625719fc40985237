package org.orrery.sql.timeseries.hypertable;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.form.Typmods;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.ColumnCollations;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.ColumnErrors;
import org.orrery.sql.catalog.PartitioningFunction;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.catalog.TableEntry.Dimension;
import org.orrery.sql.catalog.TableEntry.Hypertable;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.reference.PendingWork;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.RowChecks;
import org.orrery.sql.table.TableRewrite;
import org.orrery.sql.table.TableRows;
import org.orrery.storage.api.lock.LockMode;
import org.orrery.storage.kernel.PartitionHash;

/** {@code add_dimension}. Chunks that are there have all of the new dimension. */
final class DimensionAddition {

  static final int PARTITIONS_MAX = 32_767;

  /** The dimension, and whether it is new. */
  record Result(int id, String schemaName, String tableName, boolean isCreated) {}

  private final EvaluationContext context;
  private final SessionAccess session;

  DimensionAddition(EvaluationContext context) {
    this.context = context;
    this.session = SessionAccess.of(context);
  }

  Result add(@Nullable Object relation, DimensionRequest request, boolean ifNotExists) {
    session.checkWritable("add_dimension()");
    Hypertables.locked(
        session, Hypertables.given(relation, "hypertable"), LockMode.ACCESS_EXCLUSIVE);
    TableEntry table = Hypertables.named(session, relation);
    Hypertable hypertable = Hypertables.of(table);
    SchemaEntry schema = session.catalog().schema(table.schemaOid());
    String schemaName = schema == null ? "" : schema.name();
    ColumnEntry column = column(table, request.column());
    if (hypertable.isPartitionedBy(column.number())) {
      String message = "column \"" + column.name() + "\" is already a dimension";
      if (!ifNotExists) {
        throw OrreryException.of(SqlState.TS_DUPLICATE_DIMENSION, "%s", message);
      }
      context.notice(Notice.notice(SqlState.TS_DUPLICATE_DIMENSION, message + ", skipping"));
      return new Result(idOf(hypertable, column), schemaName, table.name(), false);
    }
    Dimension dimension = dimension(column, request);
    HypertableKeys.check(table, session.catalog().indexes(table.oid()), column.number());
    if (dimension.function() != null && TableRows.exist(session, table)) {
      // The function's values are kept beside the rows.
      PendingWork.requireUnwritten(session, table, "add a dimension to");
      var all = new ArrayList<>(hypertable.further());
      all.add(dimension);
      TableEntry after =
          table
              .withColumn(request.isSpace() ? column : column.withNotNull(true))
              .withHypertable(hypertable.withFurther(all));
      new TableRewrite(session).run(table, after, new CatalogChange(session.catalog()));
      return new Result(dimension.id(), schemaName, table.name(), true);
    }
    var further = new ArrayList<>(hypertable.further());
    further.add(dimension);
    boolean refusesNull = !request.isSpace() && !column.isNotNull();
    TableEntry changed =
        table
            .withColumn(refusesNull ? column.withNotNull(true) : column)
            .withHypertable(hypertable.withFurther(further))
            .nextVersion();
    session.put(changed);
    if (refusesNull) {
      new RowChecks(session).notNull(table, column);
    }
    return new Result(dimension.id(), schemaName, table.name(), true);
  }

  static ColumnEntry column(TableEntry table, String name) {
    ColumnEntry column = table.column(name);
    if (column == null) {
      throw ColumnErrors.undefined(name);
    }
    return column;
  }

  private static int idOf(Hypertable hypertable, ColumnEntry column) {
    return hypertable.further().stream()
        .filter(each -> each.column() == column.number())
        .map(Dimension::id)
        .findFirst()
        .orElse(hypertable.dimensionId());
  }

  /** A dimension beside time of a column. */
  Dimension dimension(ColumnEntry column, DimensionRequest request) {
    PartitioningFunction function = PartitioningFunctions.of(session, column, request);
    SqlType type = function == null ? column.type() : function.type();
    int partitions = 0;
    long interval = 0;
    if (request.isSpace()) {
      partitions = partitions(column.name(), request.partitions());
      if (PartitionHash.of(type) == null) {
        throw OrreryException.notSupported(
            "space dimensions by columns of type %s are not supported",
            TypeNames.format(type, Typmods.NONE));
      }
      // Equal texts would have different hashes, and so be in different chunks.
      if (!ColumnCollations.of(session.catalog(), column.collationOid()).isDeterministic()) {
        throw OrreryException.notSupported(
            "nondeterministic collations are not supported in space dimensions");
      }
    } else {
      TimeDimension.checkType(type, column.name());
      interval = request.width(context, type);
    }
    return new Dimension(
        request.takeId(session),
        (int) session.tables().catalog().allocateOids(1),
        column.number(),
        partitions,
        interval,
        function);
  }

  /** A number of partitions, refused with 22023 when out of range. */
  private static int partitions(String column, long count) {
    if (count < 1 || count > PARTITIONS_MAX) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid number of partitions for dimension \"%s\"",
              column)
          .withHint("A closed (space) dimension must specify between 1 and 32767 partitions.");
    }
    return (int) count;
  }
}
