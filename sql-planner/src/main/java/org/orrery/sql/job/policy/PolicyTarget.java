package org.orrery.sql.job.policy;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ContinuousAggregateEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.TableEntry;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.job.JobConfig;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.timeseries.hypertable.Hypertables;
import org.orrery.sql.timeseries.hypertable.WindowBound;
import org.orrery.storage.api.lock.LockMode;

/**
 * The hypertable that a policy is for.
 *
 * @param table of a continuous aggregate, the hypertable that keeps its rows
 * @param name what users call it
 */
record PolicyTarget(TableEntry table, String name) {

  /**
   * The hypertable or continuous aggregate with an OID, locked so that no other transaction adds a
   * policy until this one ends.
   *
   * @throws OrreryException {@code TS001} when it is neither
   */
  static PolicyTarget locked(SessionAccess session, @Nullable Object oid) {
    Hypertables.locked(session, oid, LockMode.SHARE_UPDATE_EXCLUSIVE);
    TableEntry table = Hypertables.withChunks(session, oid);
    Relation named = session.catalog().relation(((Long) Objects.requireNonNull(oid)).intValue());
    return new PolicyTarget(table, named == null ? table.name() : named.name());
  }

  /**
   * The hypertable with a number.
   *
   * @throws OrreryException {@code 42704} when there is none
   */
  static PolicyTarget of(CatalogValue catalog, long id) {
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableEntry table
          && table.hypertable() != null
          && table.hypertable().id() == id) {
        ContinuousAggregateEntry aggregate = catalog.aggregateKeptIn(table.oid());
        Relation view = aggregate == null ? null : catalog.relation(aggregate.oid());
        return new PolicyTarget(table, view == null ? table.name() : view.name());
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_OBJECT, "configuration hypertable id %d not found", id);
  }

  /**
   * The hypertable that a run of a policy changes, whose number a user wrote into the job.
   *
   * @throws OrreryException {@code 42501} for a role that could not change it by hand
   */
  static PolicyTarget owned(SessionAccess session, long id) {
    PolicyTarget target = of(session.catalog(), id);
    session.permissions().requireHypertable(target.table());
    return target;
  }

  /** The target's kind and name, for messages. */
  String described(CatalogValue catalog) {
    String kind =
        catalog.aggregateKeptIn(table.oid()) == null ? "hypertable" : "continuous aggregate";
    return kind + " \"" + name + "\"";
  }

  int id() {
    return Hypertables.of(table).id();
  }

  /** The type of the time column. */
  SqlType time() {
    return Hypertables.timeColumn(table).type();
  }

  /** Whether time is a plain number. */
  boolean isInteger() {
    return time().isInteger();
  }

  /**
   * What time it is in a hypertable whose time is a number.
   *
   * @throws OrreryException {@code 22023} when nobody has said how to know
   */
  long integerNow(SessionAccess session) {
    TableEntry source = source(session.catalog());
    int oid = Hypertables.of(source).integerNow();
    FunctionDef function = oid == 0 ? null : session.catalog().functions().function(oid);
    if (function == null) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "integer_now function not set on hypertable \"%s\"",
              source.name())
          .withHint("Use set_integer_now_func to say what time it is.");
    }
    var statements = new InternalStatements(session);
    String call = Deparser.qualifiedName(List.of(function.schema(), function.name())) + "()";
    Object now = statements.value(statements.plan("SELECT " + call), session.snapshot());
    if (now instanceof Long number) {
      return number;
    }
    throw OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "invalid custom time function: it returned NULL");
  }

  /** The table at the bottom of aggregates on aggregates, which knows what time it is. */
  private TableEntry source(CatalogValue catalog) {
    TableEntry source = table;
    ContinuousAggregateEntry aggregate = catalog.aggregateKeptIn(source.oid());
    while (aggregate != null
        && catalog.relation(aggregate.sourceOid()) instanceof TableEntry next) {
      source = next;
      aggregate = catalog.aggregateKeptIn(source.oid());
    }
    return source;
  }

  /**
   * The age in a member of a configuration: a number where time is one, else an interval.
   *
   * @throws OrreryException {@code 22023} when there is none of that sort
   */
  Object age(JobConfig config, String key) {
    return isInteger() ? (Object) config.number(key) : config.interval(key);
  }

  /**
   * The time that was {@code age} ago, in the unit of the time column. An integer stays at the end
   * of the numbers instead of wrapping around.
   *
   * @param age an interval or, where time is a number, a number
   */
  long ago(EvaluationContext context, Object age) {
    if (!(age instanceof Long number)) {
      return WindowBound.of(context, time(), age, BuiltinTypes.INTERVAL, 0);
    }
    long now = integerNow(SessionAccess.of(context));
    long difference = now - number;
    boolean hasWrapped = ((now ^ number) & (now ^ difference)) < 0;
    return hasWrapped ? (now < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : difference;
  }
}
