package org.orrery.sql.routine.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.sql.parser.ast.UtilityStatement;

/** A statement of PL/pgSQL. {@code line} counts from 1 in the routine's source. */
sealed interface PlpgsqlStatement {

  /** Where it starts. */
  int line();

  /** What contexts of errors call it. */
  String label();

  /**
   * BEGIN … END.
   *
   * @param declared variables that get their first values when it starts
   */
  record Block(
      int line,
      @Nullable String name,
      List<Variable> declared,
      List<PlpgsqlStatement> body,
      List<Handler> handlers,
      @Nullable ErrorVariables errorVariables)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "statement block";
    }
  }

  /** Numbers of SQLSTATE and SQLERRM of a block with handlers. */
  record ErrorVariables(int state, int message) {}

  /** WHEN conditions THEN statements. */
  record Handler(List<ErrorCondition> conditions, List<PlpgsqlStatement> body) {}

  /** {@code target := value}. */
  record Assignment(int line, Target target, SqlFragment value) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "assignment";
    }
  }

  /**
   * The target of an assignment.
   *
   * @param variable its number
   * @param field a field of a row; null for all of it
   * @param path further fields, and subscripts of an array or jsonb; none for all of it
   */
  record Target(int variable, @Nullable String field, List<Step> path) {

    /** A whole variable. */
    static Target of(int variable) {
      return new Target(variable, null, List.of());
    }
  }

  /** From a value to a part of it. */
  sealed interface Step {}

  /** {@code .name}. */
  record Field(String name) implements Step {}

  /** Subscripts that follow each other. */
  record Subscripts(List<Subscript> all) implements Step {
    boolean isSlice() {
      for (Subscript each : all) {
        if (each.isSlice()) {
          return true;
        }
      }
      return false;
    }
  }

  /** {@code [upper]}, or {@code [lower:upper]} with either of them missing. */
  record Subscript(@Nullable SqlFragment lower, @Nullable SqlFragment upper, boolean isSlice) {}

  /** IF … ELSIF … ELSE. */
  record If(int line, List<Branch> branches, List<PlpgsqlStatement> otherwise)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "IF";
    }
  }

  /** Statements under a condition. */
  record Branch(SqlFragment condition, List<PlpgsqlStatement> body) {}

  /**
   * CASE.
   *
   * @param operand null for a CASE of conditions
   * @param variable holds the operand's value for the branches' conditions
   * @param otherwise null without ELSE
   */
  record Case(
      int line,
      @Nullable SqlFragment operand,
      int variable,
      List<Branch> branches,
      @Nullable List<PlpgsqlStatement> otherwise)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "CASE";
    }
  }

  /** LOOP, or WHILE with a condition. */
  record Loop(
      int line, @Nullable String name, @Nullable SqlFragment condition, List<PlpgsqlStatement> body)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return condition == null ? "LOOP" : "WHILE";
    }
  }

  /** FOR over integers. */
  record ForInteger(
      int line,
      @Nullable String name,
      int variable,
      boolean isReverse,
      SqlFragment lower,
      SqlFragment upper,
      @Nullable SqlFragment step,
      List<PlpgsqlStatement> body)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "FOR with integer loop variable";
    }
  }

  /** FOR over the rows of a query. */
  record ForRows(
      int line,
      @Nullable String name,
      List<Target> targets,
      Query query,
      List<PlpgsqlStatement> body)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return switch (query) {
        case Query.Written _ -> "FOR over SELECT rows";
        case Query.Dynamic _ -> "FOR over EXECUTE statement";
        case Query.OfCursor _ -> "FOR over cursor";
      };
    }
  }

  /** A query: written in the routine, made at run time, or declared by a cursor. */
  sealed interface Query {

    /** A query that is written in the routine. */
    record Written(SqlFragment sql) implements Query {}

    /** The value of an expression, with parameters. */
    record Dynamic(SqlFragment text, List<SqlFragment> parameters) implements Query {}

    /** The query of a bound cursor, with its arguments. */
    record OfCursor(int cursor, List<SqlFragment> arguments) implements Query {}
  }

  /** FOREACH over an array. */
  record Foreach(
      int line,
      @Nullable String name,
      List<Target> targets,
      int slice,
      SqlFragment array,
      List<PlpgsqlStatement> body)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "FOREACH over array";
    }
  }

  /** EXIT or CONTINUE. */
  record Exit(int line, boolean isContinue, @Nullable String name, @Nullable SqlFragment condition)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return isContinue ? "CONTINUE" : "EXIT";
    }
  }

  /** RETURN, with a value or not. */
  record Return(int line, @Nullable SqlFragment value) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "RETURN";
    }
  }

  /** RETURN NEXT. */
  record ReturnNext(int line, @Nullable SqlFragment value) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "RETURN NEXT";
    }
  }

  /** RETURN QUERY. */
  record ReturnQuery(int line, Query query) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "RETURN QUERY";
    }
  }

  /**
   * RAISE.
   *
   * @param severity null for EXCEPTION
   * @param code the condition it names; null for none
   * @param format null for none
   * @param options by their names in upper case
   * @param isAgain whether it raises the error being handled
   */
  record Raise(
      int line,
      Notice.@Nullable Severity severity,
      @Nullable String code,
      @Nullable String conditionName,
      @Nullable String format,
      List<SqlFragment> parameters,
      List<RaiseOption> options,
      boolean isAgain)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "RAISE";
    }
  }

  /** {@code option = value} of RAISE … USING. */
  record RaiseOption(String name, SqlFragment value) {}

  /** ASSERT. */
  record Assert(int line, SqlFragment condition, @Nullable SqlFragment message)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "ASSERT";
    }
  }

  /** PERFORM. */
  record Perform(int line, SqlFragment query) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "PERFORM";
    }
  }

  /** A statement of SQL. */
  record Sql(int line, SqlFragment statement, @Nullable Into into) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "SQL statement";
    }
  }

  /** CALL and DO. */
  record Call(int line, SqlFragment statement, boolean isDo) implements PlpgsqlStatement {
    @Override
    public String label() {
      return isDo ? "DO" : "CALL";
    }
  }

  /** INTO [STRICT] targets. */
  record Into(List<Target> targets, boolean isStrict) {}

  /** EXECUTE. */
  record Execute(int line, Query.Dynamic query, @Nullable Into into) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "EXECUTE";
    }
  }

  /** GET DIAGNOSTICS. */
  record GetDiagnostics(int line, boolean isStacked, List<DiagnosticsItem> items)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return isStacked ? "GET STACKED DIAGNOSTICS" : "GET DIAGNOSTICS";
    }
  }

  /** {@code target = ITEM}. */
  record DiagnosticsItem(Target target, String item) {}

  /**
   * OPEN.
   *
   * @param scroll what was written; null for nothing
   */
  record Open(int line, int cursor, Query query, @Nullable Boolean scroll)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return "OPEN";
    }
  }

  /** FETCH, or MOVE without targets. */
  record Fetch(
      int line,
      int cursor,
      UtilityStatement.FetchDirection direction,
      long count,
      @Nullable SqlFragment computedCount,
      @Nullable List<Target> targets)
      implements PlpgsqlStatement {
    @Override
    public String label() {
      return targets == null ? "MOVE" : "FETCH";
    }
  }

  /** CLOSE. */
  record Close(int line, int cursor) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "CLOSE";
    }
  }

  /** COMMIT or ROLLBACK. */
  record EndTransaction(int line, boolean isCommit, boolean isChained) implements PlpgsqlStatement {
    @Override
    public String label() {
      return isCommit ? "COMMIT" : "ROLLBACK";
    }
  }

  /** NULL. */
  record Nothing(int line) implements PlpgsqlStatement {
    @Override
    public String label() {
      return "NULL";
    }
  }
}
