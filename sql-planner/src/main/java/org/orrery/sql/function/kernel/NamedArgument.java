package org.orrery.sql.function.kernel;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.orrery.base.zone.ZoneOffsets;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.sql.function.EvaluationContext;

/**
 * What a text argument names, such as a unit or a time zone. It is looked up again only where a row
 * has another text than the row before. Serves one batch; see {@link Kernels#forBatch}.
 *
 * @param <T> what is named
 */
public final class NamedArgument<T> {
  private final int index;
  private final Function<String, T> lookup;
  private @Nullable T named;
  private int lastRow;

  /** By the codes of the texts, once they differ. */
  private @Nullable Map<Integer, T> byCode;

  /** The argument at an index. */
  public NamedArgument(int index, Function<String, T> lookup) {
    this.index = index;
    this.lookup = lookup;
  }

  /** An argument that names a time zone. */
  public static NamedArgument<ZoneOffsets> zone(int index, EvaluationContext context) {
    return new NamedArgument<>(index, name -> context.format().zone(name));
  }

  /** What a row names. */
  public T at(Vector[] arguments, int row) {
    var texts = (BytesVector) arguments[index];
    T found = named;
    if (found == null || !isSame(arguments, row)) {
      found = found == null ? lookup.apply(texts.getString(row)) : another(texts, row);
      named = found;
      lastRow = row;
    }
    return found;
  }

  /** The zones of joined devices take turns, and come as codes of a dictionary. */
  private T another(BytesVector texts, int row) {
    int[] codes = texts.codes();
    if (codes == null) {
      return lookup.apply(texts.getString(row));
    }
    byCode = byCode == null ? new HashMap<>() : byCode;
    T found = byCode.get(codes[row]);
    if (found == null) {
      found = lookup.apply(texts.getString(row));
      byCode.put(codes[row], found);
    }
    return found;
  }

  /** Whether a row has the text that was looked up last. */
  public boolean isSame(Vector[] arguments, int row) {
    var texts = (BytesVector) arguments[index];
    // The rows of a constant share their bytes.
    return texts.lengths()[row] == texts.lengths()[lastRow]
        && (texts.offsets()[row] == texts.offsets()[lastRow]
            || BytesVector.compare(texts, row, texts, lastRow) == 0);
  }
}
