package org.orrery.sql.bind.write;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.RelNode;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.query.RowSecurity;
import org.orrery.sql.catalog.RowSecurityEntry.Command;
import org.orrery.sql.exec.plan.Modify.Kind;
import org.orrery.sql.exec.plan.TableTarget;
import org.orrery.sql.exec.plan.TableTarget.Check.Rows;

/** The checks of row-level security on the rows that a statement writes. */
final class TargetPolicies {

  private final Analysis analysis;
  private final WriteTarget target;
  private @Nullable Found found;

  TargetPolicies(Analysis analysis, WriteTarget target) {
    this.analysis = analysis;
    this.target = target;
  }

  /**
   * The rows that a statement finds to write.
   *
   * @param all the table's
   * @param writable the rows that it may write; all rows when there are no policies
   * @param commands what it does with them
   */
  private record Found(RelNode all, RelNode writable, List<Command> commands) {}

  /** Binds policies in the name of the role that writes the table: the owner of a view over it. */
  private <T> T inName(Function<@Nullable RowSecurity, T> binding) {
    ViewTarget view = target.view();
    return view == null
        ? binding.apply(RowSecurity.of(analysis, target.relation()))
        : analysis.accesses.inside(
            view.lowest(), () -> binding.apply(RowSecurity.of(analysis, target.table())));
  }

  /**
   * The table's rows that the statement may write.
   *
   * @param commands what it does with all of them
   */
  RelNode writable(RelNode rows, Command... commands) {
    RelNode writable =
        inName(security -> security == null ? rows : security.filtered(rows, commands));
    found = new Found(rows, writable, List.of(commands));
    return writable;
  }

  /** The input of the write without rows that the statement reads but must not see. */
  RelNode visible(RelNode input) {
    Found rows = found;
    if (rows == null || rows.writable().equals(rows.all()) || !target.isRead()) {
      return input;
    }
    var commands = new ArrayList<>(rows.commands());
    commands.add(Command.SELECT);
    RelNode visible =
        inName(
            security ->
                requireNonNull(security).filtered(rows.all(), commands.toArray(Command[]::new)));
    return replaced(input, rows.writable(), visible);
  }

  private static RelNode replaced(RelNode tree, RelNode node, RelNode by) {
    if (tree.equals(node)) {
      return by;
    }
    List<RelNode> inputs =
        tree.getInputs().stream().map(input -> replaced(input, node, by)).toList();
    return inputs.equals(tree.getInputs()) ? tree : tree.copy(tree.getTraitSet(), inputs);
  }

  /**
   * What policies demand of the rows that a statement writes.
   *
   * @param merged what a MERGE may do; none for other statements
   * @param isAssigning whether the statement has a SET clause
   */
  List<TableTarget.Check> checks(Kind kind, Set<Kind> merged, boolean isAssigning) {
    // What the statement reads is noted under its own role, not under the owner of a view.
    boolean isRead = target.isRead();
    return inName(
        security -> {
          var checks = new ArrayList<TableTarget.Check>();
          if (security == null) {
            return checks;
          }
          if (kind == Kind.INSERT || merged.contains(Kind.INSERT)) {
            checks.addAll(security.checks(Command.INSERT, kind == Kind.INSERT && isRead));
          }
          if (isAssigning) {
            checks.addAll(security.checks(Command.UPDATE, kind == Kind.INSERT || isRead));
          }
          if (isAssigning && kind == Kind.INSERT) {
            checks.addAll(security.checksOfPresent(Rows.TO_UPDATE, Command.UPDATE, Command.SELECT));
          } else if (isAssigning && kind != Kind.UPDATE) {
            checks.addAll(security.checksOfPresent(Rows.TO_UPDATE, Command.UPDATE));
          }
          if (merged.contains(Kind.DELETE)) {
            checks.addAll(security.checksOfPresent(Rows.TO_DELETE, Command.DELETE));
          }
          return checks;
        });
  }
}
