package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.list.Each;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Branch;

/** Tells whether a FOR loop may end before its query does, so that it should read a cursor. */
final class LoopExits {

  private final @Nullable String name;

  /** The labels of the loops and blocks inside the body around the statement that is judged. */
  private final List<@Nullable String> innerNames = new ArrayList<>();

  private int innerLoops;

  private LoopExits(@Nullable String name) {
    this.name = name;
  }

  /** Whether a loop's rows are computed only as far as it goes, and not all at first. */
  static boolean readsOnDemand(PlpgsqlStatement.ForRows loop, Statement query) {
    return query instanceof SelectStatement select
        && !select.isSelectInto()
        && select.limit() == null
        && Each.all(
            select.locking(), each -> each.lockWait() == SelectStatement.LockWait.SKIP_LOCKED)
        && (select.with() == null || !select.with().isWriting())
        && new LoopExits(loop.name()).mayLeave(loop.body());
  }

  private boolean mayLeave(@Nullable List<PlpgsqlStatement> statements) {
    return statements != null && statements.stream().anyMatch(this::mayLeave);
  }

  private boolean mayLeave(PlpgsqlStatement statement) {
    return switch (statement) {
      case PlpgsqlStatement.Return _ -> true;
      case PlpgsqlStatement.Exit exit -> leaves(exit);
      case PlpgsqlStatement.If choice -> mayLeave(choice.branches(), choice.otherwise());
      case PlpgsqlStatement.Case choice -> mayLeave(choice.branches(), choice.otherwise());
      case PlpgsqlStatement.Block block ->
          mayLeaveInside(block.name(), block.body())
              || block.handlers().stream()
                  .anyMatch(each -> mayLeaveInside(block.name(), each.body()));
      case PlpgsqlStatement.Loop loop -> mayLeaveInLoop(loop.name(), loop.body());
      case PlpgsqlStatement.ForInteger loop -> mayLeaveInLoop(loop.name(), loop.body());
      case PlpgsqlStatement.ForRows loop -> mayLeaveInLoop(loop.name(), loop.body());
      case PlpgsqlStatement.Foreach loop -> mayLeaveInLoop(loop.name(), loop.body());
      default -> false;
    };
  }

  private boolean mayLeave(List<Branch> branches, @Nullable List<PlpgsqlStatement> otherwise) {
    return mayLeave(otherwise) || branches.stream().anyMatch(each -> mayLeave(each.body()));
  }

  private boolean leaves(PlpgsqlStatement.Exit exit) {
    String goal = exit.name();
    if (goal == null) {
      return innerLoops == 0 && !exit.isContinue();
    }
    return !innerNames.contains(goal) && !(exit.isContinue() && goal.equals(name));
  }

  private boolean mayLeaveInLoop(@Nullable String label, List<PlpgsqlStatement> body) {
    innerLoops++;
    boolean mayLeave = mayLeaveInside(label, body);
    innerLoops--;
    return mayLeave;
  }

  private boolean mayLeaveInside(@Nullable String label, List<PlpgsqlStatement> body) {
    innerNames.add(label);
    boolean mayLeave = mayLeave(body);
    innerNames.removeLast();
    return mayLeave;
  }
}
