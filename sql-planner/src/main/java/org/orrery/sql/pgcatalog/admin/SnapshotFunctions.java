package org.orrery.sql.pgcatalog.admin;

import static java.util.Objects.requireNonNull;
import static org.orrery.sql.function.kernel.Kernels.longAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.system.TransactionSnapshot;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.session.TransactionAccess;
import org.orrery.storage.api.Transaction;

/** Numbers of transactions, and which of them a snapshot sees, by their new and old names. */
public final class SnapshotFunctions {

  private SnapshotFunctions() {}

  public static void addTo(Contributions to) {
    for (String name : List.of("txid_current", "pg_current_xact_id")) {
      to.count(name + "()", (context, _, _) -> SessionAccess.of(context).transaction().number());
      to.count(name + "_if_assigned()", (context, _, _) -> assigned(context));
    }
    add(to, "pg_snapshot", "xid8", BuiltinTypes.XID8);
    add(to, "txid_snapshot", "int8", BuiltinTypes.INT8);
    to.text("pg_current_snapshot()", (context, _, _) -> current(context).toString());
    to.text("txid_current_snapshot()", (context, _, _) -> current(context).toString());
    to.text("pg_xact_status(xid8)", (context, a, row) -> status(context, longAt(a, 0, row)));
    to.count("age(xid)", (context, a, row) -> age(context, longAt(a, 0, row)));
    to.text("txid_status(int8)", (context, a, row) -> status(context, longAt(a, 0, row)));
  }

  private static void add(Contributions to, String snapshot, String number, SqlType type) {
    String of = "(" + snapshot + ")";
    to.count(snapshot + "_xmin" + of, (_, a, row) -> snapshot(a[0], row).min());
    to.count(snapshot + "_xmax" + of, (_, a, row) -> snapshot(a[0], row).max());
    to.set(snapshot + "_xip" + of, (_, arguments, _) -> open(arguments[0], type));
    to.answer(
        snapshot.replace("_", "_visible_in_") + "(" + number + "," + snapshot + ")",
        (_, a, row) -> snapshot(a[1], row).sees(longAt(a, 0, row)));
  }

  private static @Nullable Long assigned(EvaluationContext context) {
    TransactionAccess session = SessionAccess.of(context);
    Transaction transaction = session.transaction();
    boolean hasWritten = session.snapshot().transactionId() != 0;
    return hasWritten || transaction.numbers().own() != 0 ? transaction.number() : null;
  }

  /**
   * How many transactions have got a number since. Nothing here wraps around, so the number 0 of
   * {@code relfrozenxid} and its like has no age that would alarm a monitor.
   */
  private static long age(EvaluationContext context, long number) {
    if (number == 0) {
      return 0;
    }
    Long own = assigned(context);
    return (int) ((own == null ? current(context).max() : own) - number);
  }

  /** What the statement sees. */
  private static TransactionSnapshot current(EvaluationContext context) {
    var execution = context.session(ExecutionContext.class);
    return execution.transaction().seenBy(execution.snapshot());
  }

  private static TransactionSnapshot snapshot(Vector values, int row) {
    return requireNonNull(TransactionSnapshot.parse(((BytesVector) values).getString(row)));
  }

  private static SetFunction.Rows open(@Nullable Object argument, SqlType type) {
    var text = Kernels.text(argument);
    var rows = new ArrayList<List<@Nullable Object>>();
    requireNonNull(TransactionSnapshot.parse(text)).open().forEach(each -> rows.add(List.of(each)));
    return Contributions.rows(rows, List.of(type));
  }

  /** What has become of a transaction; null when that is not known any more. */
  private static @Nullable String status(EvaluationContext context, long number) {
    Transaction transaction = context.session(ExecutionContext.class).transaction();
    TransactionSnapshot now = transaction.seenBy(transaction.newest());
    if (number >= now.max()) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "transaction ID %d is in the future", number);
    }
    if (now.open().contains(number)) {
      return "in progress";
    }
    Boolean hasCommitted = transaction.hasCommitted(number);
    return hasCommitted == null ? null : hasCommitted ? "committed" : "aborted";
  }
}
