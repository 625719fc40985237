package org.orrery.sql.parser.deparse;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.MergeStatement.MergeAction;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.parser.ast.WithClause;

/** Writes the actions of rules and the statements of routines' bodies, in PostgreSQL's layout. */
final class WriteDeparser {

  private final IndentedText out;
  private final ExpressionDeparser expressions;
  private final QueryDeparser queries;

  WriteDeparser(IndentedText out, NamesInQuery names) {
    this.out = out;
    this.expressions = new ExpressionDeparser(out, names);
    this.queries = new QueryDeparser(out, expressions);
  }

  void append(Statement statement) {
    switch (statement) {
      case SelectStatement query -> queries.append(query);
      case InsertStatement insert -> insert(insert);
      case UpdateStatement update -> {
        begin(update.with(), "UPDATE ");
        queries.tableRef(update.table());
        assignments(update.assignments());
        rest("FROM ", update.from(), update.where(), update.returning());
      }
      case DeleteStatement delete -> {
        begin(delete.with(), "DELETE FROM ");
        queries.tableRef(delete.table());
        rest("USING ", delete.using(), delete.where(), delete.returning());
      }
      case MergeStatement merge -> merge(merge);
      case UtilityStatement.Notify(String channel, String payload, int _) -> {
        out.setDepth(1);
        out.newLine();
        out.append(
            "NOTIFY "
                + Deparser.identifier(channel)
                + (payload == null ? "" : ", " + Deparser.literal(payload)));
      }
      default -> throw Invariant.broken("a statement that no stored text has");
    }
  }

  private void begin(@Nullable WithClause with, String words) {
    if (with != null) {
      queries.with(with);
    }
    queries.begin(words);
  }

  private <T> void list(List<T> items, Consumer<T> item) {
    for (int i = 0; i < items.size(); i++) {
      out.append(i == 0 ? "" : ", ");
      item.accept(items.get(i));
    }
  }

  private void insert(InsertStatement insert) {
    begin(insert.with(), "INSERT INTO " + Deparser.qualifiedName(insert.table().parts()) + " ");
    String alias = insert.alias();
    out.append(alias == null ? "" : "AS " + Deparser.identifier(alias) + " ");
    filled(insert.columns(), insert.overriding());
    SelectStatement source = insert.source();
    if (source == null) {
      out.append("DEFAULT VALUES");
    } else if (source.isBare() && source.body() instanceof QueryBody.Values values) {
      values(values.rows());
    } else {
      queries.append(source);
    }
    if (insert.onConflict() != null) {
      conflict(insert.onConflict());
    }
    rest("", List.of(), null, insert.returning());
  }

  private void filled(List<AssignmentTarget> columns, InsertStatement.Overriding overriding) {
    if (!columns.isEmpty()) {
      targets(columns);
      out.append(' ');
    }
    if (overriding != InsertStatement.Overriding.NOT_SET) {
      out.append("OVERRIDING " + overriding + " VALUE ");
    }
  }

  private void merge(MergeStatement merge) {
    begin(merge.with(), "MERGE INTO ");
    queries.tableRef(merge.table());
    out.clause("USING ", 2);
    queries.tableRef(merge.source());
    out.clause("ON ", 2);
    expressions.append(merge.condition());
    for (MergeStatement.MergeWhen when : merge.whens()) {
      out.clause(when.matched() ? "WHEN MATCHED" : "WHEN NOT MATCHED", 2);
      if (when.condition() != null) {
        out.clause("AND ", 3);
        expressions.append(when.condition());
      }
      out.clause("THEN ", 3);
      switch (when.action()) {
        case MergeAction.DoNothing _ -> out.append("DO NOTHING");
        case MergeAction.Delete _ -> out.append("DELETE");
        case MergeAction.Update update -> {
          out.append("UPDATE");
          assignments(update.assignments());
        }
        case MergeAction.Insert insert -> {
          out.append("INSERT ");
          filled(insert.columns(), insert.overriding());
          if (insert.values() == null) {
            out.append("DEFAULT VALUES");
          } else {
            out.clause("VALUES (", 4);
            list(insert.values(), expressions::append);
            out.append(')');
          }
        }
      }
    }
  }

  private void values(List<List<Expression>> rows) {
    if (rows.size() == 1) {
      out.clause("VALUES (", 1);
      list(rows.getFirst(), expressions::append);
      out.append(')');
      return;
    }
    out.append("VALUES ");
    list(
        rows,
        row -> {
          for (int i = 0; i < row.size(); i++) {
            out.append(i == 0 ? "(" : ",");
            expressions.append(row.get(i));
          }
          out.append(')');
        });
  }

  private void conflict(InsertStatement.OnConflict conflict) {
    out.append(" ON CONFLICT");
    InsertStatement.ConflictTarget target = conflict.target();
    if (target != null && target.constraint() != null) {
      out.append(" ON CONSTRAINT " + Deparser.identifier(target.constraint()));
    } else if (target != null) {
      out.append('(');
      list(target.elements(), this::element);
      out.append(')');
      where(target.where());
    }
    out.append(conflict.update() ? " DO UPDATE" : " DO NOTHING");
    if (conflict.update()) {
      assignments(conflict.assignments());
      where(conflict.where());
    }
  }

  private void element(IndexElement element) {
    Expression expression = element.expression();
    if (expression == null) {
      out.append(Deparser.identifier(Objects.requireNonNull(element.column())));
    } else {
      boolean isCall = expression instanceof Expression.FunctionCall;
      out.append(isCall ? "" : "(");
      expressions.append(expression);
      out.append(isCall ? "" : ")");
    }
    if (element.collation() != null) {
      out.append(
          " COLLATE "
              + Deparser.qualifiedName(expressions.names.collation(element.collation().parts())));
    }
    if (element.operatorClass() != null) {
      out.append(" " + Deparser.qualifiedName(element.operatorClass().parts()));
    }
  }

  private void assignments(List<Assignment> assignments) {
    out.append(" SET ");
    list(
        assignments,
        assignment -> {
          if (assignment.multiple()) {
            targets(assignment.targets());
          } else {
            target(assignment.targets().getFirst());
          }
          out.append(" = ");
          expressions.append(assignment.value());
        });
  }

  private void targets(List<AssignmentTarget> targets) {
    out.append('(');
    list(targets, this::target);
    out.append(')');
  }

  private void target(AssignmentTarget target) {
    out.append(Deparser.identifier(target.column()));
    for (AssignmentTarget.Indirection part : target.indirection()) {
      Expression.Index index = part.index();
      if (index == null) {
        out.append("." + Deparser.identifier(expressions.names.field(part)));
        continue;
      }
      out.append('[');
      Stream.ofNullable(index.lower()).forEach(expressions::append);
      out.append(index.slice() ? ":" : "");
      Stream.ofNullable(index.upper()).forEach(expressions::append);
      out.append(']');
    }
  }

  private void where(@Nullable Expression condition) {
    if (condition != null) {
      out.clause("WHERE ", 1);
      expressions.append(condition);
    }
  }

  private void rest(
      String word,
      List<TableRef> others,
      @Nullable Expression condition,
      List<TargetItem> returning) {
    for (int i = 0; i < others.size(); i++) {
      TableRef item = others.get(i);
      if (i == 0) {
        out.clause(word, 2);
        queries.tableRef(item);
      } else {
        out.append(", ").entry(out.measured(() -> queries.tableRef(item)), true, false);
      }
    }
    where(condition);
    if (!returning.isEmpty()) {
      out.clause("RETURNING", 1);
      queries.targets(returning);
    }
  }
}
