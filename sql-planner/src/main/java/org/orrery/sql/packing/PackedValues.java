package org.orrery.sql.packing;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.data.Batch;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.Wire;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.SqlType;
import org.orrery.sql.bind.analysis.ConstantColumn;
import org.orrery.sql.exec.rows.VectorCopy;
import org.orrery.sql.parser.Dialect;
import org.orrery.sql.parser.ParsedStatement;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.ExpressionList;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.storage.kernel.ColumnBlocks;

/**
 * The rows of an INSERT … VALUES as the client's node has read them. They only spare the session
 * work: it has the statement's text too, and parses that whenever the rows do not fit.
 *
 * <pre>
 * u8 backslashes, i32 first end, i32 last end, i32 rows, i32 length, recipe,
 * for every 1,024 rows a block of {@link ColumnBlocks} for each column
 * </pre>
 *
 * @param firstEnd the offset in the text behind the first row
 * @param lastEnd the offset behind the last row
 * @param recipe by which the rows were read
 */
public record PackedValues(
    boolean hasBackslashes,
    int firstEnd,
    int lastEnd,
    int rowCount,
    byte[] recipe,
    byte[] bytes,
    int blocksOffset) {

  /** Reads the rows of a text; null unless all values are constants that the recipe can read. */
  public static byte @Nullable [] pack(byte[] recipeBytes, String sql) {
    ValuesRecipe recipe = ValuesRecipe.decode(recipeBytes);
    if (recipe == null) {
      return null;
    }
    List<ParsedStatement> parsed = PgParser.parse(sql, new Dialect(recipe.hasBackslashes(), false));
    QueryBody.Values values = RelayedValues.valuesOf(parsed);
    if (values == null
        || !(values.rows() instanceof ExpressionList.Rows rows)
        || !parsed.getFirst().notices().isEmpty()) {
      return null;
    }
    var sink = new ByteSink(1 << 14);
    Wire.writeFlag(recipe.hasBackslashes(), sink);
    sink.writeInt(rows.firstEnd());
    sink.writeInt(rows.lastEnd());
    sink.writeInt(rows.size());
    Wire.writeBytes(recipeBytes, sink);
    var blocks = new ColumnBlocks.Writer();
    for (int from = 0; from < rows.size(); from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rows.size() - from);
      Vector[] columns = read(recipe, rows.subList(from, from + count));
      if (columns == null) {
        return null;
      }
      for (Vector column : columns) {
        blocks.write(column, count, sink);
      }
      if (sink.length() > Packing.BATCH_BYTES_MAX) {
        return null;
      }
    }
    return sink.toByteArray();
  }

  private static Vector @Nullable [] read(ValuesRecipe recipe, List<List<Expression>> rows) {
    List<ConstantColumn.Shape> shapes = recipe.columns();
    var meanings = new WithoutSession(recipe.settings());
    var readers = new ConstantColumn[shapes.size()];
    var columns = new Vector[shapes.size()];
    for (int i = 0; i < columns.length; i++) {
      readers[i] = new ConstantColumn(shapes.get(i).type(), shapes.get(i).castName(), meanings);
      columns[i] = Vector.allocate(shapes.get(i).type().kind(), rows.size());
    }
    for (int row = 0; row < rows.size(); row++) {
      List<Expression> values = rows.get(row);
      if (values.size() != columns.length) {
        return null;
      }
      for (int i = 0; i < columns.length; i++) {
        if (!readers[i].read(values.get(i), shapes.get(i).typmod(), columns[i], row)) {
          return null;
        }
      }
    }
    return columns;
  }

  /** Knows neither the catalog nor the transaction's time. */
  private record WithoutSession(FormatSettings settings) implements ConstantColumn.Meanings {
    @Override
    public void parse(String text, SqlType type, int typmod, Vector target, int row) {
      if (ConstantColumn.mayNamePresent(text, type)) {
        throw OrreryException.notSupported("only the session knows the present time");
      }
      byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
      type.codec().parseText(utf8, 0, utf8.length, typmod, settings, target, row);
    }

    @Override
    public boolean means(TypeName name, SqlType type) {
      return false;
    }
  }

  /** Reads all but the blocks. */
  public static PackedValues decode(byte[] bytes) {
    ByteBuffer source = ByteBuffer.wrap(bytes);
    return new PackedValues(
        source.get() != 0,
        source.getInt(),
        source.getInt(),
        source.getInt(),
        Wire.readBytes(source),
        bytes,
        source.position());
  }

  /** The text with blanks for all rows but the first, so that the rest keeps its positions. */
  String withFirstRow(String sql) {
    String rest = sql.substring(lastEnd);
    boolean hasRest = !rest.chars().allMatch(each -> each == ';' || each == ' ' || each == '\n');
    return sql.substring(0, firstEnd) + (hasRest ? " ".repeat(lastEnd - firstEnd) + rest : "");
  }

  /** See {@link org.orrery.sql.bind.query.RelayedRows#fill}. */
  List<List<Vector.Block>> fill(List<Vector> columns) {
    var blocks = new ArrayList<List<Vector.Block>>();
    for (Vector column : columns) {
      column.clear();
      blocks.add(new ArrayList<>());
    }
    var decoder = new ColumnBlocks.Reader();
    int offset = blocksOffset;
    for (int from = 0; from < rowCount; from += Batch.ROWS_MAX) {
      int count = Math.min(Batch.ROWS_MAX, rowCount - from);
      for (int i = 0; i < columns.size(); i++) {
        Vector part = Vector.allocate(columns.get(i).kind(), Batch.ROWS_MAX);
        Vector.Block block = decoder.read(bytes, offset, count, part);
        VectorCopy.gather(part, null, 0, count, columns.get(i), from);
        blocks.get(i).add(block);
        offset += block.length();
      }
    }
    return blocks;
  }
}
