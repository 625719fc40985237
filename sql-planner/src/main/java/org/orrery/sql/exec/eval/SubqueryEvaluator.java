package org.orrery.sql.exec.eval;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.Runs;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Operator;
import org.orrery.sql.exec.ValueErrors;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;
import org.orrery.sql.exec.plan.Reruns;
import org.orrery.sql.exec.plan.SearchCosts;
import org.orrery.sql.exec.rows.KeyRuns;
import org.orrery.sql.exec.rows.QueryMemory;
import org.orrery.sql.exec.rows.RowLists;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.exec.rows.VectorCopy;

/**
 * A subquery in an expression: run once when it binds nothing of the input row, else for each row.
 */
final class SubqueryEvaluator implements Evaluator {

  /** In errors. */
  static final String WHAT = "A subquery";

  /** So many rows that an index finds are read in the time of one run, roughly. */
  private static final int COUNTED_ROWS_A_RUN = 128;

  /** So many runs of EXISTS tell whether most keys have a row. */
  private static final int TRIAL_RUNS = 8;

  /** A row that a run looks up costs at least four times as much as one that a scan reads. */
  private static final int EMPTY_RUNS_MIN = TRIAL_RUNS / 4;

  /** So many rows go into a hash table in the time of a run that tests a key's rows in vain. */
  private static final double ROWS_AN_EMPTY_RUN = 1_000;

  /** So many rows go into a hash table while a run finds and tests one more row of its key. */
  private static final double ROWS_A_TESTED_ROW = 8;

  /** So many runs show that the outer values of {@link Subplans.Lists} seldom repeat. */
  private static final int RUNS_BEFORE_LISTS = 4_096;

  /** The same for lists that lose little where the values do repeat. */
  private static final int RUNS_BEFORE_CHEAP_LISTS = 64;

  private final ExecutionContext context;
  private final Subplans operators;
  private final Expr.Subquery subquery;
  private final List<SqlType> types;
  private final Evaluator[] captures;
  private final Evaluator[] operands;
  private final Scratch scratch;
  private final SubqueryAnswers answers;

  /** The values for all outer rows, where they are found by keys. */
  private final Subplans.@Nullable Keyed byKey;

  private @Nullable SubqueryResults results;
  private @Nullable ConstantEvaluator value;

  private @Nullable SubqueryFindings findings;
  private final double rowsARun;

  /** What the rows cost that EXISTS would reject in reading for all keys. */
  private final double searchCost;

  private long singleRunCount;
  private long emptyRunCount;

  /** How EXISTS is answered for many outer rows together; null once a key or a row has failed. */
  private Expr.Subquery.@Nullable Membership together;

  /** The operators of the last run for an outer row, unless they could not start over before. */
  private @Nullable Operator lastRun;

  private boolean mayRewind = true;

  /** See {@link ExecutionContext#isOutdated}. */
  private boolean isOutdated;

  /** The outer rows that were answered one by one, and the runs that they took. */
  private long askedCount;

  private long runCount;
  private final @Nullable SubqueryLists lists;
  private Subplans.@Nullable Firsts firsts;
  private @Nullable KeyRuns runs;

  SubqueryEvaluator(
      ExecutionContext context,
      Subplans operators,
      Expr.Subquery subquery,
      List<Evaluator> captures,
      List<Evaluator> operands) {
    this.context = context;

    this.together = subquery.membership();

    this.operators = operators;
    this.subquery = subquery;
    this.types = List.copyOf(subquery.plan().types());
    this.rowsARun =
        subquery.membership() == null
            ? 0
            : Plans.rowsARun(
                subquery.plan(),
                subquery.membership().rows(),
                context.hasTables() ? context : null);
    this.searchCost =
        subquery.membership() != null && context.hasTables()
            ? SearchCosts.ofAll(subquery.plan(), context)
            : 0;
    this.captures = captures.toArray(Evaluator[]::new);
    this.operands = operands.toArray(Evaluator[]::new);
    this.scratch = new Scratch(subquery.type().kind());
    this.answers = new SubqueryAnswers(subquery, context);
    this.lists =
        subquery.correlation() >= 0 && SubqueryAnswers.takeLists(subquery)
            ? new SubqueryLists(
                operators,
                context,
                subquery.plan(),
                subquery.correlation(),
                SubqueryAnswers.need(subquery))
            : null;
    this.byKey =
        subquery.kind() != Expr.Subquery.Kind.EXISTS
                && !subquery.isByKey()
                && subquery.plan() instanceof PhysicalPlan.KeyedRows keyed
            ? operators.keyed(keyed)
            : null;
  }

  @Override
  public boolean isUniform() {
    return subquery.isOneValue();
  }

  @Override
  public Vector evaluate(Batch input, int @Nullable [] selection, int count) {
    if (isUniform() && count > 0) {
      return value().evaluate(input, selection, count);
    }
    int extent = Selections.extent(selection, count);
    KeyRuns equal = count < KeyRuns.COSTLY_RUN_ROWS ? null : longRuns(input, selection, count);
    if (equal == null) {
      return evaluate(input, selection, count, extent);
    }
    int[] firstRows = equal.firstRows(selection);
    Vector result = evaluate(input, firstRows, equal.count(), extent);
    VectorCopy.spread(result, firstRows, equal.count(), extent);
    return result;
  }

  /** The runs of rows that get the same answer; null unless they are long. */
  private @Nullable KeyRuns longRuns(Batch input, int @Nullable [] selection, int count) {
    if (!subquery.operands().isEmpty() || context.measures() != null) {
      return null;
    }
    isOutdated = context.beginRuns(subquery.plan());
    if (!isRemembered() || Exprs.any(subquery.captures(), each -> !Exprs.hasNoTrace(each))) {
      return null;
    }
    runs = runs == null ? new KeyRuns() : runs;
    Vector[] captured = Evaluator.evaluateAll(captures, input, selection, count);
    return runs.findVeryLong(captured, selection, count) ? runs : null;
  }

  /** The answers, in a vector with room for so many rows. */
  private Vector evaluate(Batch input, int @Nullable [] selection, int count, int extent) {
    Vector[] compared = compared(input, selection, count);
    Vector result = scratch.cleared(extent);
    if (subquery.isByKey() && subquery.correlation() < 0) {
      members(this::uncorrelated).test(compared, selection, count, result);
      return result;
    }
    isOutdated = subquery.correlation() >= 0 && context.beginRuns(subquery.plan());
    together = isOutdated ? null : together;
    Expr.Subquery.Membership membership = together;
    if (membership != null
        && isWorthAll(membership, compared, selection, count)
        && readAll(membership)) {
      members(() -> allRows(membership.plan())).test(compared, selection, count, result);
      for (int i = 0; i < count; i++) {
        int row = selection == null ? i : selection[i];
        result.set(row, Long.valueOf(1).equals(result.get(row)) ? 1L : 0L);
      }
      return result;
    }
    var captured =
        new Batch(
            Evaluator.evaluateAll(captures, input, selection, count),
            Selections.extent(selection, count));

    if (byKey != null && !isOutdated) {
      int[] keys = byKey.find(subquery.correlation(), captured, selection, count, lists);
      if (keys != null) {
        answers.answerByKeys(byKey, keys, compared, selection, count, result);
        return result;
      }
    }
    long scannedBefore = context.scannedRows();
    if (!oneByOne(compared, captured, selection, count, result)) {
      return evaluate(input, selection, count, extent);
    }
    if (together != null) {
      // One row for each key is part of what a run was taken to cost.
      long further = Math.max(0, context.scannedRows() - scannedBefore - count);
      findings().runs += further * ROWS_A_TESTED_ROW / rowsARun;
    }
    return result;
  }

  /** Runs the subquery for each row; false when it has read the rows for all keys instead. */
  private boolean oneByOne(
      Vector[] compared, Batch captured, int @Nullable [] selection, int count, Vector result) {
    boolean isQuantified =
        subquery.kind() == Expr.Subquery.Kind.ANY || subquery.kind() == Expr.Subquery.Kind.ALL;
    Batch outer = selection == null ? captured : captured.at(selection, count);
    boolean looksUp = lookingUp(count) != null;
    if (!looksUp && setFirsts(outer, result)) {
      return true;
    }
    for (int i = 0; i < count; ) {
      RowLists found = listsOf(outer, i, looksUp);
      if (found != null) {
        answers.answerAll(found, compared, outer.range(i, i + found.count()), result);
        i += found.count();
        continue;
      }
      askedCount++;
      int at = i++;
      EarlyAnswer early =
          isQuantified
              ? new EarlyAnswer(first -> decides(first, compared, outer, at, result))
              : null;
      RowStore rows = rows(captured, outer.position(at), early);
      if (together != null && areRunsInVain(together, rows) && readAll(together)) {
        return false;
      }
      if (early == null || !early.isFound()) {
        int end = subquery.isByKey() && isRemembered() ? endOfEqual(outer, at) : i;
        answer(rows, compared, outer, at, end, result);
        askedCount += end - i;
        i = end;
      }
    }
    return true;
  }

  /** The first outer row after {@code from} that may have other values than that one. */
  private static int endOfEqual(Batch outer, int from) {
    int first = outer.position(from);
    int last = outer.position(outer.size() - 1) + 1;
    for (Vector column : outer.columns()) {
      last = Runs.end(column, first, last);
    }
    int end = from + 1;
    while (end < outer.size() && outer.position(end) < last) {
      end++;
    }
    return end;
  }

  /** Sets what a run's rows say for some outer rows, which are several only for IN. */
  private void answer(
      RowStore rows, Vector[] compared, Batch outer, int from, int to, Vector result) {
    if (!subquery.isByKey()) {
      answers.answer(rows, compared, outer.position(from), result);
      return;
    }
    var selected = new int[to - from];
    Arrays.setAll(selected, i -> outer.position(from + i));
    MemberRows table = results == null ? MemberRows.of(rows) : results.members(rows);
    table.test(compared, selected, selected.length, result);
  }

  /** Sets the values of a subquery for the first row of each key; false when it cannot. */
  private boolean setFirsts(Batch outer, Vector result) {
    if (subquery.kind() != Expr.Subquery.Kind.SCALAR
        || isOutdated
        || outer.size() < Subplans.LISTED_MIN) {
      return false;
    }
    firsts =
        firsts == null ? operators.firsts(subquery.plan(), subquery.correlation(), true) : firsts;
    Subplans.Found found = firsts.find(outer);
    for (int i = 0; found != null && i < outer.size(); i++) {
      int row = found.numbers()[i];
      SubqueryAnswers.scalar(found.rows(), row, row < 0 ? 0 : 1, outer.position(i), result);
    }
    return found != null;
  }

  /** The rows for several outer rows from an index on; null when the next needs its own run. */
  private @Nullable RowLists listsOf(Batch outer, int from, boolean looksUp) {
    // Remembered results of functions are cheaper still, as long as they serve most rows.
    boolean isDue = looksUp || (runCount >= RUNS_BEFORE_CHEAP_LISTS && 2 * runCount >= askedCount);
    Subplans.Lists found =
        lists == null || isOutdated || !isDue ? null : lists.forBatch(outer.size() - from);
    return found != null && (looksUp || found.isCheap() || runCount >= RUNS_BEFORE_LISTS)
        ? found.of(outer, from)
        : null;
  }

  private Subplans.@Nullable Lists lookingUp(int rowCount) {
    return lists == null ? null : lists.lookingUp(rowCount);
  }

  /** Whether the first rows make ANY true or ALL false, whatever follows them. */
  private boolean decides(RowStore first, Vector[] compared, Batch outer, int at, Vector result) {
    answer(first, compared, outer, at, at + 1, result);
    return Long.valueOf(subquery.kind() == Expr.Subquery.Kind.ANY ? 1 : 0)
        .equals(result.get(outer.position(at)));
  }

  /** What ANY or ALL compares, or the keys of EXISTS. */
  private Vector[] compared(Batch input, int @Nullable [] selection, int count) {
    if (subquery.membership() == null) {
      return Evaluator.evaluateAll(operands, input, selection, count);
    }
    try {
      if (together != null) {
        return Evaluator.evaluateAll(operands, input, selection, count);
      }
    } catch (OrreryException e) {
      if (!ValueErrors.isOfValue(e)) {
        throw e;
      }
      // The runs for each row tell whether any row of the subquery reaches the failing key.
      together = null;
    }
    return new Vector[0];
  }

  /** The value of a subquery that is the same for all rows. */
  private Evaluator value() {
    if (value == null) {
      RowStore rows = subquery.kind() == Expr.Subquery.Kind.EXISTS ? foundOnce() : run();
      Vector one = Vector.allocate(subquery.type().kind(), 1);
      answers.answer(rows, new Vector[0], 0, one);
      remember(one.retainedBytes());
      value = new ConstantEvaluator(subquery.type(), one.get(0));
    }
    return value;
  }

  /** Whether the result of a subquery that {@link SettledSubqueries#maySettle} is known. */
  boolean hasRun() {
    return value != null || (findings != null && findings.members != null);
  }

  /** That result as an expression; null when it is too large. */
  @Nullable Expr settled() {
    if (value == null) {
      return Objects.requireNonNull(findings().members).listed(subquery.operands().getFirst());
    }
    return value.value() instanceof byte[] bytes && bytes.length > SettledSubqueries.BYTES_MAX
        ? null
        : new Expr.Constant(value.value(), subquery.type());
  }

  private MemberRows allRows(PhysicalPlan plan) {
    try (Operator rows = operators.create(plan)) {
      return new MemberRows(plan.types(), rows::next, context);
    }
  }

  private MemberRows uncorrelated() {
    PhysicalPlan plan = subquery.plan();
    return mayRunAgain(plan)
        ? allRows(plan)
        : new MemberRows(plan.types(), run().reader()::next, context);
  }

  private MemberRows members(Supplier<MemberRows> rows) {
    SubqueryFindings found = findings();
    if (found.members == null) {
      found.members = rows.get();
      remember(found.members.retainedBytes());
    }
    return found.members;
  }

  private SubqueryFindings findings() {
    findings = findings == null ? SubqueryFindings.of(subquery, context) : findings;
    return findings;
  }

  /** Reads the rows of EXISTS for all keys; false when one of them fails. */
  private boolean readAll(Expr.Subquery.Membership membership) {
    if (findings().hasFailed) {
      return false;
    }
    try {
      MemberRows _ = members(() -> allRows(membership.plan()));
      return true;
    } catch (OrreryException e) {
      if (!ValueErrors.mayWaitForRow(e)) {
        throw e;
      }
      // The runs for each row tell whether any outer row asks for the failing row.
      findings().hasFailed = true;
      together = null;
      return false;
    }
  }

  /** Whether EXISTS should read its rows for all keys, now that more rows ask. */
  private boolean isWorthAll(
      Expr.Subquery.Membership membership, Vector[] keys, int @Nullable [] selection, int count) {
    SubqueryFindings found = findings();
    if (found.members != null) {
      return true;
    }
    int asked =
        count > OuterRuns.RUNS_A_KEY && OuterRuns.areShared(membership.operands())
            ? OuterRuns.of(membership.plan().types(), keys, selection, count)
            : count;
    Subplans.Lists serving = lookingUp(count);
    found.runs += serving == null ? asked : serving.cost(asked) / rowsARun;
    double runs = found.runs;
    if (runs * rowsARun >= membership.rows() + searchCost) {
      return true;
    }
    if (runs < found.runsAtCount) {
      return false;
    }
    // Estimates take all values of a column to be equally frequent, but 'open' may be rare.
    found.runsAtCount = 4 * runs;
    return operators.findsAtMost(membership.plan(), (long) (runs * COUNTED_ROWS_A_RUN));
  }

  /**
   * Notes a run of EXISTS; true if several of the first runs have computed a costly condition for
   * all rows of their keys. One scan then computes it sooner.
   */
  private boolean areRunsInVain(Expr.Subquery.Membership membership, RowStore found) {
    emptyRunCount += found.rowCount() == 0 ? 1 : 0;
    return ++singleRunCount == TRIAL_RUNS
        && emptyRunCount >= EMPTY_RUNS_MIN
        && membership.rowsPassing() < membership.rows()
        && findings().runs * ROWS_AN_EMPTY_RUN >= membership.rowsPassing();
  }

  /** The rows of a subquery that reads nothing of its row. */
  private RowStore foundOnce() {
    SubqueryFindings found = findings();
    if (found.rows == null) {
      found.rows = run();
      remember(found.rows.retainedBytes());
    }
    return found.rows;
  }

  private RowStore rows(Batch captured, int row, @Nullable EarlyAnswer early) {
    if (subquery.correlation() < 0) {
      return foundOnce();
    }
    if (!isRemembered()) {
      return runFor(captured, row, null);
    }
    if (results == null) {
      results = new SubqueryResults(context.shareOfResults(subquery.correlation()));
    }
    List<Object> key = SubqueryResults.key(captured, row);
    RowStore known = results.get(key);
    if (known != null) {
      return known;
    }
    RowStore first = early == null ? null : results.get(SubqueryResults.ofFirstRows(key));
    if (early != null && first != null && early.isIn(first)) {
      return first;
    }
    RowStore rows = runFor(captured, row, early);
    results.put(early != null && early.isFound() ? SubqueryResults.ofFirstRows(key) : key, rows);
    return rows;
  }

  /** Whether outer rows with the same values share a run. */
  private boolean isRemembered() {
    return !isOutdated && context.reruns(subquery.plan()).isRepeatable();
  }

  private RowStore runFor(Batch captured, int row, @Nullable EarlyAnswer early) {
    runCount++;
    context.bindOuter(subquery.correlation(), captured, row);
    Reruns reruns = context.reruns(subquery.plan());
    Operator operator = lastRun;
    if (operator == null || isOutdated || !operator.rewind()) {
      mayRewind &= operator == null && reruns.mayRewind();
      operator = start();
    }
    lastRun = mayRewind ? operator : null;
    RowStore rows = read(operator, early == null ? this::isDecided : early::isIn);
    context.leaveOuter(subquery.correlation());
    return rows;
  }

  /** Counts what is kept up to the execution's end; not what each row of a query around makes. */
  private void remember(long bytes) {
    if (context.isParallelSafe() || (findings != null && findings.areShared)) {
      context.shareOfExecution(WHAT).set(bytes);
    }
  }

  /** The rows of a subquery that binds nothing. Volatile calls are made once in an execution. */
  private RowStore run() {
    PhysicalPlan plan = subquery.plan();
    if (mayRunAgain(plan)) {
      return read(start(), this::isDecided);
    }
    return context.once(plan, () -> read(start(), this::isDecided));
  }

  private static boolean mayRunAgain(PhysicalPlan plan) {
    return plan instanceof PhysicalPlan.Spool || Plans.isRepeatable(plan) || !Plans.isClosed(plan);
  }

  private Operator start() {
    return subquery.kind() == Expr.Subquery.Kind.EXISTS
        ? operators.anyRow(subquery.plan())
        : operators.create(subquery.plan());
  }

  /** Reads the operators of the plan, and closes them. */
  private RowStore read(Operator operator, Predicate<RowStore> areEnough) {
    var rows = new RowStore(types);
    try (operator;
        QueryMemory.Share memory = context.memory().share(WHAT)) {
      for (Batch batch = operator.next(); batch != null; batch = operator.next()) {
        context.checkCancelled();
        rows.append(batch);
        memory.set(rows.retainedBytes());
        if (areEnough.test(rows)) {
          break;
        }
      }
    }
    return rows;
  }

  /** Whether further rows could not change the result. */
  private boolean isDecided(RowStore rows) {
    return switch (subquery.kind()) {
      case EXISTS -> rows.rowCount() > 0;
      case SCALAR -> rows.rowCount() > 1;
      case ANY, ALL, ARRAY -> false;
    };
  }
}
