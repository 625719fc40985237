package org.orrery.sql.routine.plpgsql;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.routine.QuietSql;
import org.orrery.sql.session.SessionAccess;

/** Tells programs that send no notice and whose statements are all quiet ({@link QuietSql}). */
public final class QuietProgram {

  private final QuietSql sql;

  private QuietProgram(QuietSql sql) {
    this.sql = sql;
  }

  /** Whether all expressions and queries of a routine are quiet, and it has nothing else. */
  public static boolean isQuiet(SessionAccess session, RoutineEntry routine, QuietSql sql) {
    Program program =
        new PlpgsqlParser(routine.source(), session, false)
            .routine(routine, routine.inputTypes(), routine.name());
    return new QuietProgram(sql).isQuiet(program.body());
  }

  private boolean isQuiet(PlpgsqlStatement statement) {
    return switch (statement) {
      case PlpgsqlStatement.Block block -> isQuietBlock(block);
      case PlpgsqlStatement.Assignment assignment ->
          isQuiet(assignment.target()) && isQuiet(assignment.value());
      case PlpgsqlStatement.If choice -> areQuiet(choice.branches(), choice.otherwise());
      case PlpgsqlStatement.Case choice ->
          isQuiet(choice.operand()) && areQuiet(choice.branches(), choice.otherwise());
      case PlpgsqlStatement.Loop loop -> isQuiet(loop.condition()) && areQuiet(loop.body());
      case PlpgsqlStatement.ForInteger loop ->
          isQuiet(loop.lower())
              && isQuiet(loop.upper())
              && isQuiet(loop.step())
              && areQuiet(loop.body());
      case PlpgsqlStatement.ForRows loop ->
          loop.targets().stream().allMatch(this::isQuiet)
              && isQuiet(loop.query())
              && areQuiet(loop.body());
      case PlpgsqlStatement.Foreach loop ->
          loop.targets().stream().allMatch(this::isQuiet)
              && isQuiet(loop.array())
              && areQuiet(loop.body());
      case PlpgsqlStatement.Assert check -> isQuiet(check.condition()) && isQuiet(check.message());
      case PlpgsqlStatement.GetDiagnostics get ->
          get.items().stream().allMatch(each -> isQuiet(each.target()));
      case PlpgsqlStatement.Exit exit -> isQuiet(exit.condition());
      case PlpgsqlStatement.Return result -> isQuiet(result.value());
      case PlpgsqlStatement.ReturnNext next -> isQuiet(next.value());
      case PlpgsqlStatement.ReturnQuery rows -> isQuiet(rows.query());
      case PlpgsqlStatement.Raise raise ->
          raise.severity() == null
              && raise.parameters().stream().allMatch(this::isQuiet)
              && raise.options().stream().allMatch(each -> isQuiet(each.value()));
      case PlpgsqlStatement.Perform perform -> isQuiet(perform.query());
      case PlpgsqlStatement.Sql query ->
          (query.into() == null || query.into().targets().stream().allMatch(this::isQuiet))
              && isQuiet(query.statement());
      case PlpgsqlStatement.Nothing _ -> true;
      default -> false;
    };
  }

  private boolean isQuietBlock(PlpgsqlStatement.Block block) {
    if (!block.handlers().isEmpty()) {
      sql.catches();
    }
    return block.declared().stream().allMatch(each -> isQuiet(each.initial()))
        && areQuiet(block.body())
        && block.handlers().stream().allMatch(each -> areQuiet(each.body()));
  }

  private boolean isQuiet(PlpgsqlStatement.Query query) {
    return query instanceof PlpgsqlStatement.Query.Written(SqlFragment written) && isQuiet(written);
  }

  private boolean isQuiet(PlpgsqlStatement.Target target) {
    return target.path().stream()
        .flatMap(
            step ->
                step instanceof PlpgsqlStatement.Subscripts(var all)
                    ? all.stream()
                    : Stream.empty())
        .allMatch(each -> isQuiet(each.lower()) && isQuiet(each.upper()));
  }

  private boolean areQuiet(
      List<PlpgsqlStatement.Branch> branches, @Nullable List<PlpgsqlStatement> otherwise) {
    return branches.stream().allMatch(each -> isQuiet(each.condition()) && areQuiet(each.body()))
        && (otherwise == null || areQuiet(otherwise));
  }

  private boolean areQuiet(List<PlpgsqlStatement> statements) {
    return statements.stream().allMatch(this::isQuiet);
  }

  private boolean isQuiet(@Nullable SqlFragment fragment) {
    return fragment == null || sql.isQuiet(fragment.statement());
  }
}
