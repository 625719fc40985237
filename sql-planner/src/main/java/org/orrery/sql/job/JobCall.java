package org.orrery.sql.job;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.json.JsonValue;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.text.Quoting;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.PreparableStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.session.InternalStatements;
import org.orrery.sql.session.SessionAccess;

/** The statements that jobs are: a procedure is called, a function selected. */
public final class JobCall {

  private static final String WORK_MEM = "work_mem";

  private JobCall() {}

  /**
   * The statement that runs a job.
   *
   * @throws OrreryException {@code 42883} when no function or procedure takes what jobs give
   */
  public static String of(Catalog catalog, Job job) {
    String config = job.text(Job.Column.CONFIG);
    return text(
        catalog,
        job.requiredText(Job.Column.PROC_SCHEMA),
        job.requiredText(Job.Column.PROC_NAME),
        Job.BODY_ARGUMENTS,
        job.id() + ", " + literal(config));
  }

  /**
   * Gives a session the {@code work_mem} that a job's configuration asks for.
   *
   * @return the action that restores the setting
   */
  public static Runnable configure(SessionSettings settings, Job job) {
    if (!(job.config() instanceof JsonValue.JsonObject(var members))
        || !(members.get(WORK_MEM) instanceof JsonValue.JsonString(String amount))) {
      return () -> {};
    }
    String before = settings.text(WORK_MEM);
    // Not for one transaction only: the job may commit.
    settings.set(WORK_MEM, amount, false);
    return () -> settings.set(WORK_MEM, before, false);
  }

  /** The statement that checks a job's configuration; null when nothing does. */
  static @Nullable String checkOf(Catalog catalog, Job job) {
    String schema = job.text(Job.Column.CHECK_SCHEMA);
    String name = job.text(Job.Column.CHECK_NAME);
    return schema == null || name == null
        ? null
        : text(catalog, schema, name, Job.CHECK_ARGUMENTS, literal(job.text(Job.Column.CONFIG)));
  }

  private static String literal(@Nullable String json) {
    return json == null ? "NULL::jsonb" : Quoting.literal(json) + "::jsonb";
  }

  private static String text(
      Catalog catalog, String schema, String name, List<SqlType> types, String arguments) {
    for (FunctionDef function : catalog.functions().functions(name)) {
      if (function.schema().equals(schema) && function.argumentTypes().equals(types)) {
        String call = Deparser.qualifiedName(List.of(schema, name)) + "(" + arguments + ")";
        return (function.kind() == 'p' ? "CALL " : "SELECT ") + call;
      }
    }
    if (types.size() == 1) {
      throw OrreryException.of(
              SqlState.UNDEFINED_OBJECT,
              "function or procedure %s.%s(config jsonb) not found",
              schema,
              name)
          .withHint("The check function's signature must be (config jsonb).");
    }
    throw OrreryException.of(
            SqlState.UNDEFINED_FUNCTION,
            "function or procedure \"%s.%s(integer, jsonb)\" does not exist",
            schema,
            name)
        .withHint("Custom job actions must accept (integer, jsonb) arguments.");
  }

  /** Runs such a statement inside of another, in the name of the session's role. */
  static void run(SessionAccess session, String sql) {
    Statement statement = PgParser.parse(sql).getFirst().statement();
    switch (statement) {
      case UtilityStatement.Call call -> session.run(call);
      case PreparableStatement _ -> {
        var statements = new InternalStatements(session);
        statements.run(session.authorize(statements.plan(sql)), List.of(), session.snapshot());
      }
      default -> throw Invariant.broken("not a call: " + sql);
    }
  }
}
