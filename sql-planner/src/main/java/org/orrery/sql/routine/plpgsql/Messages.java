package org.orrery.sql.routine.plpgsql;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.routine.Contexts;
import org.orrery.sql.routine.Routines;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.DiagnosticsItem;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.GetDiagnostics;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.Raise;
import org.orrery.sql.routine.plpgsql.PlpgsqlStatement.RaiseOption;

/** RAISE, ASSERT and GET DIAGNOSTICS. */
final class Messages {

  /** The first state of each code. */
  private static final Map<String, SqlState> STATES =
      Stream.of(SqlState.values())
          .collect(Collectors.toMap(SqlState::code, each -> each, (first, _) -> first));

  private final Frame frame;
  private final Queries queries;

  Messages(Frame frame, Queries queries) {
    this.frame = frame;
    this.queries = queries;
  }

  /** What RAISE … USING says. */
  private static final class Said {
    @Nullable String message;
    @Nullable String detail;
    @Nullable String hint;
    @Nullable String code;
    @Nullable String column;
    @Nullable String constraint;
    @Nullable String dataType;
    @Nullable String table;
    @Nullable String schema;

    /** The condition as it was written, which is the message when there is no other. */
    @Nullable String condition;

    void set(String option, String value) {
      if (option.equals("errcode")) {
        condition = value;
      }
      switch (option) {
        case "message" -> message = value;
        case "detail" -> detail = value;
        case "hint" -> hint = value;
        case "errcode" -> code = codeOf(value);
        case "column" -> column = value;
        case "constraint" -> constraint = value;
        case "datatype" -> dataType = value;
        case "table" -> table = value;
        default -> schema = value;
      }
    }

    @Nullable ErrorSubject subject() {
      return Stream.of(schema, table, column, dataType, constraint).allMatch(Objects::isNull)
          ? null
          : new ErrorSubject(schema, table, column, dataType, constraint);
    }

    private static String codeOf(String value) {
      return value.matches("[0-9A-Z]{5}") ? value : ErrorCondition.codes(value).getFirst();
    }
  }

  void raise(Raise raise) {
    if (raise.isAgain()) {
      OrreryException handled = frame.handled;
      if (handled == null) {
        throw OrreryException.of(
            SqlState.STACKED_DIAGNOSTICS_ACCESSED_WITHOUT_ACTIVE_HANDLER,
            "RAISE without parameters cannot be used outside an exception handler");
      }
      // The error is where it was.
      frame.current = frame.handledAt;
      throw handled;
    }
    Said said = said(raise);
    // 00000 stands for no code.
    String code = SqlState.SUCCESSFUL_COMPLETION.code().equals(said.code) ? null : said.code;
    String message =
        Objects.requireNonNullElseGet(
            said.message,
            () ->
                Objects.requireNonNullElse(
                    said.condition,
                    raise.severity() == null ? SqlState.RAISE_EXCEPTION.code() : "00000"));
    if (raise.severity() != null) {
      SqlState plain =
          raise.severity() == Notice.Severity.WARNING
              ? SqlState.WARNING
              : SqlState.SUCCESSFUL_COMPLETION;
      frame
          .session()
          .notice(
              new Notice(
                  raise.severity(),
                  code == null ? plain.code() : code,
                  message,
                  said.detail,
                  said.hint,
                  null,
                  said.subject()));
      return;
    }
    throw error(said, code == null ? SqlState.RAISE_EXCEPTION.code() : code, message);
  }

  private Said said(Raise raise) {
    var said = new Said();
    said.code = raise.code();
    said.condition = raise.conditionName();
    var given = new HashSet<String>();
    String format = raise.format();
    if (format != null) {
      said.message = formatted(format, raise.parameters());
    }
    for (RaiseOption option : raise.options()) {
      String value = queries.text(option.value());
      if (value == null) {
        throw OrreryException.of(
            SqlState.NULL_VALUE_NOT_ALLOWED, "RAISE statement option cannot be null");
      }
      boolean isTwice =
          !given.add(option.name())
              || (option.name().equals("message") && said.message != null)
              || (option.name().equals("errcode") && said.code != null);
      if (isTwice) {
        throw OrreryException.of(
            SqlState.SYNTAX_ERROR,
            "RAISE option already specified: %s",
            option.name().toUpperCase(Locale.ROOT));
      }
      said.set(option.name(), value);
    }
    return said;
  }

  private static OrreryException error(Said said, String code, String message) {
    SqlState known = STATES.get(code);
    // A routine may raise the code of a lost server, and its session goes on.
    OrreryException error;
    if (known == null || known.endsSession()) {
      error = OrreryException.of(SqlState.RAISE_EXCEPTION, "%s", message).withCode(code);
    } else if (known == SqlState.INTERNAL_ERROR) {
      error = OrreryException.uncoded("%s", message);
    } else {
      error = OrreryException.of(known, "%s", message);
    }
    if (said.detail != null) {
      error = error.withDetail(said.detail);
    }
    if (said.hint != null) {
      error = error.withHint(said.hint);
    }
    ErrorSubject subject = said.subject();
    return subject == null ? error : error.about(subject);
  }

  /** A format with its {@code %} replaced; NULL is shown as such. */
  private String formatted(String format, List<SqlFragment> parameters) {
    var values = new ArrayList<String>();
    for (SqlFragment parameter : parameters) {
      values.add(Objects.requireNonNullElse(queries.text(parameter), "<NULL>"));
    }
    var text = new StringBuilder();
    int next = 0;
    for (int i = 0; i < format.length(); i++) {
      char c = format.charAt(i);
      if (c != '%') {
        text.append(c);
      } else if (i + 1 < format.length() && format.charAt(i + 1) == '%') {
        text.append(c);
        i++;
      } else {
        text.append(values.get(next++));
      }
    }
    return text.toString();
  }

  /** ASSERT. */
  void check(PlpgsqlStatement.Assert check) {
    if (!frame.session().settings().isOn("plpgsql.check_asserts")
        || queries.isTrue(check.condition())) {
      return;
    }
    String message = check.message() == null ? null : queries.text(check.message());
    throw OrreryException.of(
        SqlState.ASSERT_FAILURE, "%s", message == null ? "assertion failed" : message);
  }

  /** GET DIAGNOSTICS. */
  void diagnostics(GetDiagnostics diagnostics) {
    OrreryException handled = frame.handled;
    if (diagnostics.isStacked() && handled == null) {
      throw OrreryException.of(
          SqlState.STACKED_DIAGNOSTICS_ACCESSED_WITHOUT_ACTIVE_HANDLER,
          "GET STACKED DIAGNOSTICS cannot be used outside an exception handler");
    }
    for (DiagnosticsItem item : diagnostics.items()) {
      if (item.item().equals("row_count")) {
        frame.assign(item.target(), frame.rowCount, BuiltinTypes.INT8);
      } else if (item.item().equals("pg_routine_oid")) {
        frame.assign(
            item.target(), Integer.toUnsignedLong(frame.call().routine().oid()), BuiltinTypes.OID);
      } else {
        String text =
            handled == null || item.item().equals("pg_context")
                ? Routines.of(frame.session()).stack()
                : text(item.item(), placed(handled));
        frame.assign(item.target(), Frame.text(text), BuiltinTypes.TEXT);
      }
    }
  }

  /** The handled error with the places of this routine and of those around it. */
  private OrreryException placed(OrreryException handled) {
    String around = Routines.of(frame.session()).stack().substring(Results.context(frame).length());
    return Contexts.add(handled, Results.context(frame, frame.handledAt) + around);
  }

  private static String text(String item, OrreryException error) {
    ErrorSubject subject = error.subject();
    String text =
        switch (item) {
          case "returned_sqlstate" -> error.code();
          case "message_text" -> error.message();
          case "pg_exception_detail" -> error.detail();
          case "pg_exception_hint" -> error.hint();
          case "pg_exception_context" -> error.context();
          case "column_name" -> subject == null ? null : subject.column();
          case "constraint_name" -> subject == null ? null : subject.constraint();
          case "pg_datatype_name" -> subject == null ? null : subject.dataType();
          case "table_name" -> subject == null ? null : subject.table();
          default -> subject == null ? null : subject.schema();
        };
    return text == null ? "" : text;
  }
}
