package org.orrery.sql.pgcatalog.admin;

import static org.orrery.data.type.BuiltinTypes.BOOL;
import static org.orrery.data.type.BuiltinTypes.INT8;
import static org.orrery.data.type.BuiltinTypes.OID;
import static org.orrery.sql.function.kernel.Kernels.boolAt;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.TemporaryObjects;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.pgcatalog.RowsOf;
import org.orrery.sql.pgcatalog.SequenceValues;
import org.orrery.sql.pgcatalog.SessionInfo;
import org.orrery.sql.privilege.Privilege;
import org.orrery.sql.role.Permissions;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.SequenceStore;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.lock.LockMode;

/** {@code nextval}, {@code currval}, {@code lastval}, {@code setval}. */
public final class SequenceFunctions {

  private SequenceFunctions() {}

  public static void addTo(Contributions to) {
    to.scalar("nextval(regclass)", drawing(true));
    to.count("currval(regclass)", (context, a, row) -> current(context, (int) longAt(a, 0, row)));
    to.count("lastval()", (context, _, _) -> last(context));
    to.count(
        "setval(regclass,int8)",
        (context, a, row) -> set(context, (int) longAt(a, 0, row), longAt(a, 1, row), true));
    to.count(
        "setval(regclass,int8,bool)",
        (context, a, row) ->
            set(context, (int) longAt(a, 0, row), longAt(a, 1, row), boolAt(a, 2, row)));
    to.count(
        "pg_sequence_last_value(regclass)",
        (context, a, row) -> {
          SequenceEntry sequence = find(context, (int) longAt(a, 0, row));
          requireAny(context, sequence, Privilege.set(Privilege.USAGE, Privilege.SELECT));
          SequenceStore.State state = sequence.state(store(context));
          return state.isCalled() ? (Long) state.lastValue() : null;
        });
    to.set(
        "pg_sequence_parameters(oid)",
        (context, a, _) -> parameters(context, ((Long) Objects.requireNonNull(a[0])).intValue()));
  }

  private static SetFunction.Rows parameters(EvaluationContext context, int oid) {
    SequenceEntry sequence = find(context, oid);
    requireAny(
        context, sequence, Privilege.set(Privilege.USAGE, Privilege.SELECT, Privilege.UPDATE));
    return new RowsOf(List.of(INT8, INT8, INT8, INT8, BOOL, INT8, OID))
        .add(
            sequence.start(),
            sequence.min(),
            sequence.max(),
            sequence.increment(),
            sequence.isCycling(),
            sequence.cache(),
            Integer.toUnsignedLong(sequence.type().oid()))
        .rows();
  }

  private static SequenceStore store(EvaluationContext context) {
    return context.session(TableAccess.class).sequences();
  }

  private static SequenceValues values(EvaluationContext context) {
    return context.session(SequenceValues.class);
  }

  private static SequenceEntry find(EvaluationContext context, int oid) {
    Relation relation = SessionInfo.of(context).catalog().relation(oid);
    if (relation instanceof SequenceEntry sequence) {
      return sequence;
    }
    IndexEntry index = SessionInfo.of(context).catalog().index(oid);
    if (index != null) {
      throw OrreryException.of(
          SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a sequence", index.name());
    } else if (relation == null) {
      throw OrreryException.of(
          SqlState.UNDEFINED_TABLE,
          "could not open relation with OID %s",
          Integer.toUnsignedString(oid));
    }
    throw OrreryException.of(
        SqlState.WRONG_OBJECT_TYPE, "\"%s\" is not a sequence", relation.name());
  }

  /** A sequence that nobody else alters or drops until the transaction ends. */
  private static SequenceEntry locked(EvaluationContext context, int oid) {
    SessionAccess session = context.session(SessionAccess.class);
    SequenceEntry sequence = find(context, oid);
    long turn = session.locks().turn();
    session.lock(sequence, LockMode.ROW_EXCLUSIVE);
    return session.locks().turn() == turn ? sequence : find(context, oid);
  }

  /** Refuses with {@code 42501} a role that has none of some privileges. */
  private static void requireAny(
      EvaluationContext context, SequenceEntry sequence, int privileges) {
    SessionInfo session = SessionInfo.of(context);
    SecuredObject object = SecuredObject.of(session.catalog(), sequence);
    if ((session.permissions().privileges(object) & privileges) == 0) {
      throw Permissions.denied(object);
    }
  }

  /**
   * {@code nextval}. Rows that follow each other with one sequence draw together.
   *
   * @param needsRight false for an identity column, whatever the role may do with its sequence
   */
  static ScalarKernel drawing(boolean needsRight) {
    return (context, arguments, selection, count, result) -> {
      int next = 0;
      while (next < count) {
        int oid = oidAt(arguments, selection, next);
        int end = next + 1;
        while (end < count && oidAt(arguments, selection, end) == oid) {
          end++;
        }
        SequenceEntry sequence = locked(context, oid);
        if (needsRight) {
          requireAny(context, sequence, Privilege.set(Privilege.USAGE, Privilege.UPDATE));
        }
        for (long value : draw(context, sequence, end - next)) {
          ((LongVector) result).setLong(selection == null ? next : selection[next], value);
          next++;
        }
      }
    };
  }

  private static int oidAt(Vector[] arguments, int @Nullable [] selection, int index) {
    return (int) longAt(arguments, 0, selection == null ? index : selection[index]);
  }

  /** At least one of the next values, and at most {@code wanted}. */
  private static long[] draw(EvaluationContext context, SequenceEntry sequence, int wanted) {
    checkWritable(context, sequence, "nextval()");
    long[] drawn = values(context).next(sequence, store(context), wanted);
    if (drawn.length == 0) {
      boolean isUp = sequence.increment() > 0;
      throw OrreryException.of(
          SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED,
          "nextval: reached %s value of sequence \"%s\" (%d)",
          isUp ? "maximum" : "minimum",
          sequence.name(),
          isUp ? sequence.max() : sequence.min());
    }
    values(context).put(sequence.oid(), drawn[drawn.length - 1], true);
    return drawn;
  }

  private static void checkWritable(
      EvaluationContext context, SequenceEntry sequence, String function) {
    if (!TemporaryObjects.isTemporary(SessionInfo.of(context).catalog(), sequence.schemaOid())) {
      checkWritable(context, function);
    }
  }

  static void checkWritable(EvaluationContext context, String function) {
    if (SessionInfo.of(context).settings().text("transaction_read_only").equals("on")) {
      throw OrreryException.of(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute %s in a read-only transaction",
          function);
    }
  }

  private static Long current(EvaluationContext context, int oid) {
    SequenceEntry sequence = find(context, oid);
    requireAny(context, sequence, Privilege.set(Privilege.USAGE, Privilege.SELECT));
    Long value = values(context).of(oid);
    if (value == null) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "currval of sequence \"%s\" is not yet defined in this session",
          sequence.name());
    }
    return value;
  }

  private static Long last(EvaluationContext context) {
    SequenceValues values = values(context);
    Long value = values.of(values.lastSequence());
    Relation sequence = SessionInfo.of(context).catalog().relation(values.lastSequence());
    if (value == null || sequence == null) {
      throw OrreryException.of(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "lastval is not yet defined in this session");
    }
    requireAny(
        context, find(context, sequence.oid()), Privilege.set(Privilege.USAGE, Privilege.SELECT));
    return value;
  }

  private static Long set(EvaluationContext context, int oid, long value, boolean isCalled) {
    SequenceEntry sequence = locked(context, oid);
    requireAny(context, sequence, Privilege.UPDATE.bit());
    checkWritable(context, sequence, "setval()");
    if (value < sequence.min() || value > sequence.max()) {
      throw OrreryException.of(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "setval: value %d is out of bounds for sequence \"%s\" (%d..%d)",
          value,
          sequence.name(),
          sequence.min(),
          sequence.max());
    }
    store(context).set(sequence.storageId(), new SequenceStore.State(value, isCalled));
    values(context).dropCached(oid);
    if (isCalled) {
      values(context).put(oid, value, false);
    }
    return value;
  }
}
