package org.orrery.sql.pgcatalog;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.exec.plan.RowSource;
import org.orrery.sql.exec.rows.RowStore;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * Rows that depend on the catalog alone. They are kept for the catalog value that was last asked
 * for, which is nearly always the latest committed one. The first questions about a new value get
 * only the rows that they want, so that a migration does not pay for all tables after each step.
 * These answers are kept too, since tools ask the same questions again and again.
 */
public final class CatalogRowSource implements RowSource {
  /**
   * After so many different questions about one catalog value, all rows are made and kept. Among a
   * few hundred tables, these answers have then cost about as much as all rows do.
   */
  private static final int PARTIAL_ANSWERS_MAX = 64;

  /** An answer counts as one more for so many of its rows. */
  private static final int ROWS_AN_ANSWER = 64;

  private final RelationShape shape;
  private final DatabaseFiller filler;
  private volatile @Nullable Kept kept;

  /**
   * The rows kept for a catalog value; the value itself may go. Two threads may each add to the
   * same former state, and then one answer is made again later.
   *
   * @param answers by {@link #question}; none once all rows are there
   * @param weight how many answers these count as
   */
  private record Kept(
      WeakReference<Catalog> of,
      Map<List<Object>, RowStore> answers,
      int weight,
      @Nullable KeptCatalogRows rows) {

    Kept with(List<Object> question, RowStore answer) {
      var more = new HashMap<>(answers);
      more.put(question, answer);
      return new Kept(of, more, weight + 1 + answer.rowCount() / ROWS_AN_ANSWER, null);
    }
  }

  public CatalogRowSource(RelationShape shape, DatabaseFiller filler) {
    this.shape = shape;
    this.filler = filler;
  }

  @Override
  public void produce(EvaluationContext context, Consumer<Batch> output) {
    produce(context, Wanted.ALL, output);
  }

  @Override
  public void produce(EvaluationContext context, Wanted wanted, Consumer<Batch> output) {
    SessionInfo session = SessionInfo.of(context);
    Catalog catalog = session.catalog();
    Kept last = kept;
    if (last == null || !last.of().refersTo(catalog)) {
      last = new Kept(new WeakReference<>(catalog), Map.of(), 0, null);
    }
    KeptCatalogRows rows = last.rows();
    if (rows == null) {
      List<Object> question = question(wanted.ranges());
      RowStore answer = last.answers().get(question);
      if (answer != null) {
        give(answer, output);
        return;
      }
      // The answer is kept under its ranges, so nothing else may narrow it.
      Wanted made =
          last.weight() < PARTIAL_ANSWERS_MAX ? Wanted.within(wanted.ranges()) : Wanted.ALL;
      var writer = new RowWriter(shape, made);
      filler.fill(session.databaseName(), catalog, writer);
      answer = writer.finish();
      if (writer.isPartial()) {
        kept = last.with(question, answer);
        give(answer, output);
        return;
      }
      rows = new KeptCatalogRows(answer);
      kept = new Kept(last.of(), Map.of(), 0, rows);
    }
    rows.give(wanted.ranges(), output);
  }

  /** Ranges in a form that is equal for equal values. */
  private static List<Object> question(List<ColumnRange> wanted) {
    var question = new ArrayList<Object>(wanted.size());
    for (ColumnRange range : wanted) {
      List<Object> listed = range.anyOf();
      question.add(
          new ColumnRange(
              range.column(),
              range.low() == null ? null : KeptCatalogRows.key(range.low()),
              range.high() == null ? null : KeptCatalogRows.key(range.high()),
              listed == null ? null : listed.stream().map(KeptCatalogRows::key).toList()));
    }
    return question;
  }

  static void give(RowStore rows, Consumer<Batch> output) {
    RowStore.Reader reader = rows.reader();
    for (Batch batch = reader.next(); batch != null; batch = reader.next()) {
      output.accept(batch);
    }
  }
}
