package org.orrery.sql.packing;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Invariant;
import org.orrery.data.Vector;
import org.orrery.data.form.FormatSettings;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.pgwire.spi.ValuesPacking;
import org.orrery.sql.bind.analysis.ConstantColumn;
import org.orrery.sql.bind.query.RelayedRows;
import org.orrery.sql.parser.Dialect;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;

/**
 * The rows of a long INSERT … VALUES of a relayed client, in the statement's syntax tree. Where
 * {@link PackedValues} have come, rows behind the first are parsed only if somebody asks for one.
 * Thread: the session's.
 */
public final class RelayedValues extends AbstractList<List<Expression>> implements RelayedRows {

  /** The client's node keeps the text before VALUES. */
  private static final int HEAD_CHARACTERS_MAX = 8 << 10;

  private final String sql;
  private final Dialect dialect;
  private final ValuesPacking node;
  private final @Nullable PackedValues packed;
  private final int position;

  /** The rows that have been parsed: all, or the first. */
  private List<List<Expression>> parsed;

  private RelayedValues(
      String sql,
      Dialect dialect,
      ValuesPacking node,
      @Nullable PackedValues packed,
      QueryBody.Values values) {
    this.sql = sql;
    this.dialect = dialect;
    this.node = node;
    this.packed = packed;
    this.position = values.position();
    this.parsed = values.rows();
  }

  /** Parses the long text of the client's present message, as {@link PgParser#parse} does. */
  public static List<ParsedStatement> parse(String sql, Dialect dialect, ClientChannel client) {
    ValuesPacking node = client.valuesPacking();
    if (node == null) {
      return PgParser.parse(sql, dialect);
    }
    byte[] bytes = node.take();
    PackedValues sent = bytes == null ? null : PackedValues.decode(bytes);
    PackedValues packed =
        sent != null
                && sent.hasBackslashes() == dialect.hasBackslashes()
                && !dialect.refusesEscapedQuotes()
                && !(dialect.warnsOfEscapes() && sql.contains("\\"))
            ? sent
            : null;
    List<ParsedStatement> all =
        PgParser.parse(packed == null ? sql : packed.withFirstRow(sql), dialect);
    QueryBody.Values values = valuesOf(all);
    if (values == null) {
      Invariant.check(packed == null, "packed rows belong to an INSERT");
      return all;
    }
    ParsedStatement only = all.getFirst();
    var rows = new RelayedValues(sql, dialect, node, packed, values);
    return List.of(
        new ParsedStatement(
            ((InsertStatement) only.statement())
                .from(SelectStatement.of(new QueryBody.Values(rows, values.position()))),
            only.start(),
            packed == null ? only.end() : Math.max(only.end(), packed.lastEnd()),
            only.notices()));
  }

  /** The VALUES of a text that is one INSERT of them; else null. */
  static QueryBody.@Nullable Values valuesOf(List<ParsedStatement> parsed) {
    SelectStatement source =
        parsed.size() == 1 && parsed.getFirst().statement() instanceof InsertStatement insert
            ? insert.source()
            : null;
    return source != null && source.isBare() && source.body() instanceof QueryBody.Values values
        ? values
        : null;
  }

  @Override
  public List<Expression> get(int row) {
    if (row >= parsed.size()) {
      parsed = Objects.requireNonNull(valuesOf(PgParser.parse(sql, dialect))).rows();
    }
    return parsed.get(row);
  }

  @Override
  public int size() {
    return packed == null ? parsed.size() : packed.rowCount();
  }

  @Override
  public @Nullable List<List<Vector.Block>> fill(
      List<ConstantColumn.Shape> shapes, FormatSettings formats, List<Vector> columns) {
    return packed != null && Arrays.equals(packed.recipe(), recipe(shapes, formats))
        ? packed.fill(columns)
        : null;
  }

  @Override
  public void wereConstants(List<ConstantColumn.Shape> shapes, FormatSettings formats) {
    byte[] recipe = position <= HEAD_CHARACTERS_MAX ? recipe(shapes, formats) : null;
    if (recipe != null) {
      node.offer(sql.substring(0, position), recipe);
    }
  }

  private byte @Nullable [] recipe(List<ConstantColumn.Shape> shapes, FormatSettings formats) {
    return new ValuesRecipe(dialect.hasBackslashes(), formats, shapes).encode();
  }
}
