package org.orrery.sql.pgcatalog.function;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.orrery.data.Batch;
import org.orrery.data.LongVector;
import org.orrery.data.Vector;
import org.orrery.data.search.Lexeme;
import org.orrery.data.search.TsVector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ResultColumn;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.SetFunction;
import org.orrery.sql.function.VectorRows;
import org.orrery.sql.function.array.TextArrays;
import org.orrery.sql.function.kernel.Errors;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.search.QueryRewriting;
import org.orrery.sql.function.search.SearchFunctions;
import org.orrery.sql.pgcatalog.Contributions;
import org.orrery.sql.session.PlannedStatement;
import org.orrery.sql.session.SessionAccess;

/** The functions of text search that run a query of the user's. */
final class SearchQueries {

  private SearchQueries() {}

  static void addTo(Contributions to) {
    to.set("ts_stat(text)", (context, a, _) -> statistics(context, Kernels.text(a[0]), ""));
    to.set(
        "ts_stat(text,text)",
        (context, a, _) -> statistics(context, Kernels.text(a[0]), Kernels.text(a[1])));
    to.scalar("ts_rewrite(tsquery,text)", Kernels.rows(SearchQueries::rewrite));
  }

  /** Runs a query whose columns must have these types; {@code complaint} is the error if not. */
  private static void read(
      EvaluationContext context,
      String sql,
      List<SqlType> types,
      String complaint,
      Consumer<Batch> output) {
    SessionAccess session = SessionAccess.of(context);
    PlannedStatement plan = session.planGiven(sql);
    List<ResultColumn> columns = plan.columns();
    if (columns == null
        || !columns.stream().map(each -> each.type().base()).toList().equals(types)) {
      throw Errors.invalidParameter(complaint);
    }
    long _ = session.runner().run(plan, List.of(), null, output);
  }

  private static void rewrite(EvaluationContext context, Vector[] a, int row, Vector result) {
    var rewriting = new QueryRewriting(SearchFunctions.queryAt(a, 0, row));
    read(
        context,
        Kernels.textAt(a, 1, row),
        List.of(BuiltinTypes.TSQUERY, BuiltinTypes.TSQUERY),
        "ts_rewrite query must return two tsquery columns",
        batch -> {
          Vector[] rule = {batch.column(0), batch.column(1)};
          for (int i = 0; i < batch.size(); i++) {
            int at = batch.position(i);
            if (!rule[0].isNull(at) && !rule[1].isNull(at)) {
              rewriting.replace(
                  SearchFunctions.queryAt(rule, 0, at), SearchFunctions.queryAt(rule, 1, at));
            }
          }
        });
    SearchFunctions.store(rewriting.sortedResult(), result, row);
  }

  /** In how many documents, and how often, each word is there with one of some weights. */
  private static SetFunction.Rows statistics(
      EvaluationContext context, String sql, String letters) {
    int weights =
        letters
            .chars()
            .map(c -> Lexeme.Position.weightOf((char) c))
            .filter(it -> it >= 0)
            .reduce(0, (all, it) -> all | 1 << it);
    Map<String, long[]> counts = new TreeMap<>((a, b) -> Lexeme.compare(b, a));
    read(
        context,
        sql,
        List.of(BuiltinTypes.TSVECTOR),
        "ts_stat query must return one tsvector column",
        batch -> {
          Vector[] documents = {batch.column(0)};
          for (int i = 0; i < batch.size(); i++) {
            if (!documents[0].isNull(batch.position(i))) {
              count(SearchFunctions.vectorAt(documents, 0, batch.position(i)), weights, counts);
            }
          }
        });
    var documents = new LongVector(counts.size());
    var entries = new LongVector(counts.size());
    int row = 0;
    for (long[] count : counts.values()) {
      documents.setLong(row, count[0]);
      entries.setLong(row++, count[1]);
    }
    return VectorRows.of(
        context, row, TextArrays.vectorOf(List.copyOf(counts.keySet())), documents, entries);
  }

  private static void count(TsVector document, int weights, Map<String, long[]> counts) {
    for (int word = 0; word < document.size(); word++) {
      long entries = weights == 0 && document.placeCount(word) == 0 ? 1 : 0;
      for (int place = 0; place < document.placeCount(word); place++) {
        entries += weights == 0 ? 1 : weights >> document.weight(word, place) & 1;
      }
      if (entries > 0) {
        long[] count = counts.computeIfAbsent(document.word(word), _ -> new long[2]);
        count[0]++;
        count[1] += entries;
      }
    }
  }
}
