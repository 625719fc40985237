package org.orrery.sql.exec.plan;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Batch;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.storage.api.RowLock;

/** Walks over plans. */
public final class Plans {

  private static final double ROWS_A_LOOKUP = 250;
  private static final double ROWS_A_SCAN = 2_000;

  /** A table is searched so often in the time of reading it into a hash table. */
  public static final double SEARCHES_A_TABLE = 4;

  /** So many rows go into a hash table while one more key of a list is looked up. */
  private static final double ROWS_A_LISTED_KEY = 64;

  /** The same for each row of a key that has many. */
  private static final double ROWS_A_LISTED_ROW = 5;

  private Plans() {}

  /** Direct inputs of a node. */
  public static List<PhysicalPlan> inputs(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.Values _,
          PhysicalPlan.TableScan _,
          PhysicalPlan.SystemScan _,
          PhysicalPlan.FunctionScan _,
          PhysicalPlan.WorkTable _ ->
          List.of();
      case PhysicalPlan.Filter filter -> List.of(filter.input());
      case PhysicalPlan.Project project -> List.of(project.input());
      case PhysicalPlan.ProjectSet set -> List.of(set.input());
      case PhysicalPlan.HashAggregate aggregate -> List.of(aggregate.input());
      case PhysicalPlan.Sort sort -> List.of(sort.input());
      case PhysicalPlan.Limit limit -> List.of(limit.input());
      case PhysicalPlan.DistinctOn distinct -> List.of(distinct.input());
      case PhysicalPlan.LockRows lock -> List.of(lock.input());
      case PhysicalPlan.Window window -> List.of(window.input());
      case PhysicalPlan.HashJoin join -> List.of(join.left(), join.right());
      case PhysicalPlan.NestedLoop join -> List.of(join.left(), join.right());
      case PhysicalPlan.Append append -> append.inputs();
      case PhysicalPlan.SetOperation operation -> List.of(operation.left(), operation.right());
      case PhysicalPlan.Spool spool -> List.of(spool.input());
      // Its other plan reads and computes nothing else.
      case PhysicalPlan.KeyedRows keyed -> List.of(keyed.each());
      case PhysicalPlan.RecursiveUnion union -> List.of(union.initial(), union.recursive());
      case PhysicalPlan.WithRows with -> List.of(with.definition(), with.input());
      case PhysicalPlan.WithInits with -> List.of(with.input());
      case PhysicalPlan.WithWrites with -> {
        var inputs = new ArrayList<PhysicalPlan>();
        with.writes().forEach(write -> inputs.add(write.plan()));
        inputs.add(with.input());
        yield inputs;
      }
      case Modify modify -> List.of(modify.input());
      case GapFill gapFill -> List.of(gapFill.input());
    };
  }

  /** A node that filters, computes, sorts, groups or joins rows, over another first input. */
  public static PhysicalPlan withInput(PhysicalPlan plan, PhysicalPlan input) {
    return switch (plan) {
      case PhysicalPlan.Filter filter -> new PhysicalPlan.Filter(input, filter.condition());
      case PhysicalPlan.Project project -> new PhysicalPlan.Project(input, project.expressions());
      case PhysicalPlan.Sort sort -> new PhysicalPlan.Sort(input, sort.keys());
      case PhysicalPlan.DistinctOn first -> new PhysicalPlan.DistinctOn(input, first.keys());
      case PhysicalPlan.HashAggregate groups ->
          new PhysicalPlan.HashAggregate(
              input, groups.keys(), groups.groupingSets(), groups.calls());
      case PhysicalPlan.Window window ->
          new PhysicalPlan.Window(
              input, window.partition(), window.order(), window.calls(), window.first());
      case PhysicalPlan.HashJoin join -> join.with(input, join.right());
      case GapFill gaps ->
          new GapFill(
              input,
              gaps.bucketColumn(),
              gaps.width(),
              gaps.timeZone(),
              gaps.start(),
              gaps.finish(),
              gaps.columns());
      default -> throw Invariant.broken("another input for " + plan.getClass().getSimpleName());
    };
  }

  /** The expressions a node evaluates itself. */
  public static List<Expr> expressions(PhysicalPlan plan) {
    var found = new ArrayList<Expr>();
    switch (plan) {
      case PhysicalPlan.Values values -> found.addAll(values.rows().expressions());
      case PhysicalPlan.TableScan scan -> {
        scan.bounds().forEach(bound -> found.add(bound.value()));
        add(found, scan.filter());
      }
      case PhysicalPlan.FunctionScan scan -> found.addAll(scan.calls());
      case PhysicalPlan.Filter filter -> found.add(filter.condition());
      case PhysicalPlan.Project project -> found.addAll(project.expressions());
      case PhysicalPlan.ProjectSet set -> found.addAll(set.calls());
      case PhysicalPlan.Limit limit -> {
        add(found, limit.offset());
        add(found, limit.fetch());
      }
      case PhysicalPlan.Window window -> {
        for (WindowCall call : window.calls()) {
          add(found, call.frame().start().offset());
          add(found, call.frame().end().offset());
        }
      }
      case PhysicalPlan.HashJoin join -> add(found, join.residual());
      case PhysicalPlan.NestedLoop join -> add(found, join.condition());
      case Modify modify -> {
        modify.target().checks().forEach(check -> found.add(check.condition()));
        var conflict = modify.onConflict();
        if (conflict != null) {
          found.addAll(conflict.assignments());
          add(found, conflict.where());
        }
        if (modify.returning() != null) {
          found.addAll(modify.returning());
        }
      }
      case GapFill gapFill -> addAll(found, gapFill);
      case PhysicalPlan.WithInits with -> found.addAll(with.values());
      case PhysicalPlan.SystemScan _,
          PhysicalPlan.HashAggregate _,
          PhysicalPlan.Sort _,
          PhysicalPlan.DistinctOn _,
          PhysicalPlan.LockRows _,
          PhysicalPlan.Append _,
          PhysicalPlan.SetOperation _,
          PhysicalPlan.Spool _,
          PhysicalPlan.KeyedRows _,
          PhysicalPlan.RecursiveUnion _,
          PhysicalPlan.WithRows _,
          PhysicalPlan.WithWrites _,
          PhysicalPlan.WorkTable _ -> {
        // These compute nothing themselves.
      }
    }
    return found;
  }

  private static void addAll(List<Expr> found, GapFill gapFill) {
    found.add(gapFill.width());
    add(found, gapFill.timeZone());
    found.add(gapFill.start());
    found.add(gapFill.finish());
    for (GapFill.Role role : gapFill.columns()) {
      switch (role) {
        case GapFill.Role.Locf(var previous, boolean _) -> add(found, previous);
        case GapFill.Role.Interpolate(var previous, var next) -> {
          add(found, previous);
          add(found, next);
        }
        case GapFill.Role.Bucket _, GapFill.Role.GroupKey _, GapFill.Role.Missing _ -> {
          // Without expressions.
        }
      }
    }
  }

  private static void add(List<Expr> found, @Nullable Expr expression) {
    if (expression != null) {
      found.add(expression);
    }
  }

  /**
   * Calls {@code action} for a node and all below it, plans of subqueries included; once for a
   * result that several nodes read.
   */
  public static void visit(PhysicalPlan plan, Consumer<PhysicalPlan> action) {
    boolean _ =
        has(
            plan,
            node -> {
              action.accept(node);
              return false;
            });
  }

  /** Calls {@code action} for every expression in a plan, subqueries' plans included. */
  public static void visitExpressions(PhysicalPlan plan, Consumer<Expr> action) {
    boolean _ =
        hasExpression(
            plan,
            node -> {
              action.accept(node);
              return false;
            });
  }

  /** Whether any node of a plan passes a test, subqueries' plans included. */
  public static boolean has(PhysicalPlan plan, Predicate<PhysicalPlan> test) {
    return new PlanSearch(test, null).finds(plan);
  }

  /** Whether any part of any expression of a plan passes a test, subqueries' plans included. */
  public static boolean hasExpression(PhysicalPlan plan, Predicate<Expr> test) {
    return new PlanSearch(null, test).finds(plan);
  }

  /**
   * Whether a plan is {@linkplain #isRepeatable repeatable} and has no {@link #hasEffects effects}.
   */
  public static boolean isPure(PhysicalPlan plan) {
    return !writesOrHas(plan, node -> Exprs.isVolatileCall(node) || Exprs.isCallWithEffects(node));
  }

  private static boolean writesOrHas(PhysicalPlan plan, Predicate<Expr> test) {
    return new PlanSearch(node -> node instanceof Modify, test).withoutScanValues().finds(plan);
  }

  /** Whether expressions of a plan have subqueries, apart from {@link ScanValues}. */
  public static boolean hasSubqueries(PhysicalPlan plan) {
    return new PlanSearch(null, node -> node instanceof Expr.Subquery)
        .withoutScanValues()
        .finds(plan);
  }

  /** Whether it matters for how many rows a plan runs; see {@link Exprs#hasEffects}. */
  public static boolean hasEffects(PhysicalPlan plan) {
    return new PlanSearch(null, Exprs::isCallWithEffects).withoutScanValues().finds(plan);
  }

  /**
   * How many rows are read into a hash table in the time of running a correlated plan once.
   *
   * @param rowsOfAll how many rows the plan reads for all outer rows together
   */
  public static double rowsARun(PhysicalPlan plan, double rowsOfAll, @Nullable TableSizes sizes) {
    var rows = new double[] {ROWS_A_LOOKUP * branchesARun(plan)};
    visit(
        plan,
        node -> {
          if (node instanceof PhysicalPlan.TableScan scan && scan.indexes().ofBounds() == 0) {
            double ofSearch =
                sizes != null && isSearched(scan)
                    ? Math.min(rowsOfAll, (double) tableRows(plan, sizes)) / SEARCHES_A_TABLE
                    : 0;
            rows[0] = Math.max(rows[0], Math.max(ROWS_A_SCAN, ofSearch));
          }
        });
    return rows[0];
  }

  /** How many branches of unions a run starts, at least 1. */
  private static int branchesARun(PhysicalPlan plan) {
    int sum = 0;
    int most = 1;
    for (PhysicalPlan input : inputs(plan)) {
      int branches = input instanceof PhysicalPlan.Spool ? 1 : branchesARun(input);
      sum += branches;
      most = Math.max(most, branches);
    }
    boolean startsAll =
        plan instanceof PhysicalPlan.Append append
            && (append.choice() == null
                || append.choice().wanted().stream().allMatch(each -> Exprs.isFixed(each.value())));
    return startsAll ? Math.max(sum, most) : most;
  }

  /** Whether a plan joins or unites tables, so that each of its runs starts several scans. */
  public static boolean readsSeveral(PhysicalPlan plan) {
    return has(
        plan, node -> node instanceof PhysicalPlan.HashJoin || node instanceof PhysicalPlan.Append);
  }

  /**
   * What it costs to look the keys of some outer rows up together, in rows that go into a hash
   * table. A full batch counts twice, because many more are likely to follow.
   *
   * @param rowsAKey how many rows are looked up for each; 0 for a few
   */
  public static double costOfListed(int rowCount, double rowsAKey) {
    return (rowCount > Batch.ROWS_MAX / 2 ? 2 : 1)
        * rowCount
        * Math.max(ROWS_A_LISTED_KEY, ROWS_A_LISTED_ROW * rowsAKey);
  }

  /** Whether a scan without an index goes through a whole plain table for an outer row's value. */
  private static boolean isSearched(PhysicalPlan.TableScan scan) {
    return scan.table().partitioning() == null
        && scan.indexes().asked().terms().isEmpty()
        && readsAround(scan);
  }

  /** Whether running a plan again over the same outer values gives the same rows. */
  public static boolean isRepeatable(PhysicalPlan plan) {
    return !writesOrHas(plan, Exprs::isVolatileCall);
  }

  /** Whether a plan's rows follow from the statement's text alone. */
  public static boolean isConstant(PhysicalPlan plan) {
    PhysicalPlan below = plan;
    while (below instanceof PhysicalPlan.Project project) {
      below = project.input();
    }
    return below instanceof PhysicalPlan.Values
        && !hasExpression(
            plan,
            node ->
                switch (node) {
                  case Expr.Call call -> call.function().volatility() != Volatility.IMMUTABLE;
                  // A domain's checks may change before the statement runs.
                  case Expr.Constrained _, Expr.Subquery _ -> true;
                  default -> false;
                });
  }

  /** Whether a plan calls {@code current_setting}, or a user's function that may. */
  public static boolean asksForSettings(PhysicalPlan plan) {
    return hasExpression(plan, node -> Exprs.isSettingRead(node) || Exprs.runsStatements(node));
  }

  /** Whether a SET between two runs of a plan could change its rows. */
  public static boolean mayReadSettings(PhysicalPlan plan) {
    return has(plan, PhysicalPlan.SystemScan.class::isInstance)
        || hasExpression(
            plan,
            node ->
                node instanceof Expr.TextCast
                    || node instanceof Expr.ArrayCast
                    || Exprs.calls(
                        node, function -> function.volatility() != Volatility.IMMUTABLE));
  }

  /** Whether nothing but outer columns can make a plan give other rows later in an execution. */
  public static boolean isSameThroughout(PhysicalPlan plan) {
    return !has(
        plan,
        node ->
            node instanceof PhysicalPlan.WorkTable
                || (node instanceof PhysicalPlan.Spool spool && readsAround(spool.input())));
  }

  /** Whether a plan reads outer columns or the last round of a recursion. */
  public static boolean readsAround(PhysicalPlan plan) {
    return new PlanSearch(
            node -> node instanceof PhysicalPlan.WorkTable, node -> node instanceof Expr.Outer)
        .finds(plan);
  }

  /** Whether no row of a table that a plan scans can come out of it twice. */
  static boolean givesRowsOnce(PhysicalPlan plan) {
    return readsOnce(plan, new HashSet<>());
  }

  private static boolean readsOnce(PhysicalPlan plan, Set<Long> storages) {
    return switch (plan) {
      case PhysicalPlan.TableScan scan -> storages.add(scan.table().storageId());
      case PhysicalPlan.Filter filter -> readsOnce(filter.input(), storages);
      case PhysicalPlan.Project project -> readsOnce(project.input(), storages);
      case PhysicalPlan.Append append ->
          append.inputs().stream().allMatch(input -> readsOnce(input, storages));
      default -> false;
    };
  }

  /** Whether a plan reads any table of users. */
  public static boolean scansStorage(PhysicalPlan plan) {
    return has(plan, node -> node instanceof PhysicalPlan.TableScan);
  }

  /** How large the tables are that a statement reads. */
  public interface TableSizes {
    /** About how many rows the table of a scan has, with those of the statement's transaction. */
    double rowsOf(PhysicalPlan.TableScan scan);
  }

  /** The rows of all tables that a plan or its subqueries read. */
  public static long tableRows(PhysicalPlan plan, TableSizes sizes) {
    var rows = new double[1];
    visit(
        plan,
        node -> {
          if (node instanceof PhysicalPlan.TableScan scan) {
            rows[0] += sizes.rowsOf(scan);
          }
        });
    return (long) rows[0];
  }

  /** Whether a plan has LIMIT or EXISTS, which may leave rows unread. */
  public static boolean mayStopEarly(PhysicalPlan plan) {
    return has(plan, node -> node instanceof PhysicalPlan.Limit)
        || hasExpression(
            plan,
            node ->
                node instanceof Expr.Subquery subquery
                    && subquery.kind() == Expr.Subquery.Kind.EXISTS);
  }

  /** Whether a plan writes rows, or calls a function that may. */
  public static boolean mayWrite(PhysicalPlan plan) {
    return writesOrHas(plan, Exprs::isWriter);
  }

  /** Whether a plan calls a user's function that may write, be it one of many rows. */
  public static boolean callsWriter(PhysicalPlan plan) {
    return callsRoutine(plan, FunctionDef::isVolatile);
  }

  /** Whether a plan calls a user's function, or one that runs statements, that passes a test. */
  public static boolean callsRoutine(PhysicalPlan plan, Predicate<FunctionDef> test) {
    Predicate<FunctionDef> isMeant =
        test.and(function -> function.runsStatements() || !Oids.isBuiltIn(function.oid()));
    return hasExpression(plan, node -> Exprs.calls(node, isMeant));
  }

  /** The one expression that a plan without input computes for its one row, or null. */
  public static @Nullable Expr onlyExpression(PhysicalPlan plan) {
    if (plan instanceof PhysicalPlan.Values values
        && values.rows().size() == 1
        && values.types().size() == 1) {
      return values.row(0).getFirst();
    }
    return plan instanceof PhysicalPlan.Project(PhysicalPlan.Values(var rows), var made)
            && rows.size() == 1
            && rows.types().isEmpty()
            && made.size() == 1
        ? made.getFirst()
        : null;
  }

  /** How a plan locks rows; null when it does not. */
  public static @Nullable RowLock rowLock(PhysicalPlan plan) {
    return rowLock(plan, new HashSet<>());
  }

  private static @Nullable RowLock rowLock(PhysicalPlan plan, Set<Integer> results) {
    if (plan instanceof PhysicalPlan.LockRows lock) {
      return lock.tables().getFirst().lock();
    }
    if (plan instanceof PhysicalPlan.Spool spool && !results.add(spool.number())) {
      return null;
    }
    for (PhysicalPlan input : inputs(plan)) {
      RowLock lock = rowLock(input, results);
      if (lock != null) {
        return lock;
      }
    }
    return null;
  }

  /** Whether a plan locks rows, and all its locks skip the rows that others are changing. */
  public static boolean skipsLockedRows(PhysicalPlan plan) {
    return has(plan, PhysicalPlan.LockRows.class::isInstance)
        && !has(plan, node -> node instanceof PhysicalPlan.LockRows lock && !lock.skipsLocked());
  }

  /** Whether a plan has a recursion. */
  public static boolean isRecursive(PhysicalPlan plan) {
    return has(plan, node -> node instanceof PhysicalPlan.RecursiveUnion);
  }

  /** The columns of an outer row that a plan reads, ascending. */
  public static List<Integer> outerColumns(PhysicalPlan plan, int correlation) {
    var read = new TreeSet<Integer>();
    visitExpressions(
        plan,
        node -> {
          if (node instanceof Expr.Outer outer && outer.correlation() == correlation) {
            read.add(outer.index());
          }
        });
    return List.copyOf(read);
  }

  /** Whether a plan itself binds all outer rows and rounds of recursions that it reads. */
  public static boolean isClosed(PhysicalPlan plan) {
    return unbound(plan).isEmpty();
  }

  /** The outer rows and work tables that a plan reads and does not bind itself. */
  public static Set<Binding> unbound(PhysicalPlan plan) {
    var read = new HashSet<Binding>();
    var bound = new HashSet<Binding>();
    Predicate<PhysicalPlan> ofNodes =
        node -> {
          switch (node) {
            case PhysicalPlan.WorkTable table -> read.add(Binding.workTable(table.number()));
            case PhysicalPlan.RecursiveUnion union -> bound.add(Binding.workTable(union.number()));
            case PhysicalPlan.NestedLoop join -> bound.add(Binding.outerRow(join.correlation()));
            default -> {}
          }
          return false;
        };
    Predicate<Expr> ofExpressions =
        node -> {
          switch (node) {
            case Expr.Outer outer -> read.add(Binding.outerRow(outer.correlation()));
            case Expr.Subquery subquery -> bound.add(Binding.outerRow(subquery.correlation()));
            default -> {}
          }
          return false;
        };
    boolean _ = new PlanSearch(ofNodes, ofExpressions).finds(plan);
    read.removeAll(bound);
    return read;
  }

  /** An outer row or a work table. Each kind has its own numbers, so one of each may share one. */
  public record Binding(boolean isWorkTable, int number) {
    public static Binding outerRow(int correlation) {
      return new Binding(false, correlation);
    }

    public static Binding workTable(int number) {
      return new Binding(true, number);
    }
  }

  /** The first rows of a plan. */
  public static PhysicalPlan first(PhysicalPlan plan, long count) {
    return new PhysicalPlan.Limit(
        plan, null, new Expr.Constant(count, BuiltinTypes.INT8), List.of());
  }

  /** Whether a plan gives the different values of some columns of one table's rows. */
  public static boolean isDistinctScan(PhysicalPlan plan) {
    if (!(plan instanceof PhysicalPlan.HashAggregate groups)
        || groups.keys().isEmpty()
        || !groups.calls().isEmpty()
        || groups.groupingSets().size() != 1) {
      return false;
    }
    return !has(
        groups.input(),
        node ->
            !(node instanceof PhysicalPlan.TableScan
                || node instanceof PhysicalPlan.Filter
                || node instanceof PhysicalPlan.Project
                || node instanceof PhysicalPlan.Append));
  }
}
