package org.orrery.storage.codec;

import org.orrery.data.BytesVector;
import org.orrery.data.DoubleVector;
import org.orrery.data.IntervalVector;
import org.orrery.data.LongVector;
import org.orrery.data.NumericVector;
import org.orrery.data.Vector;

/** Puts a block's vector together from parts. */
public final class BlockRows {
  private BlockRows() {}

  /** Copies rows to places of another vector that are not NULL. */
  public static void copy(Vector source, int from, Vector target, int at, int count) {
    switch (source) {
      case LongVector longs ->
          System.arraycopy(longs.values(), from, ((LongVector) target).values(), at, count);
      case DoubleVector doubles ->
          System.arraycopy(doubles.values(), from, ((DoubleVector) target).values(), at, count);
      case BytesVector bytes when !bytes.mayHaveNulls() ->
          ((BytesVector) target).copyRows(bytes, from, at, count);
      case BytesVector _, NumericVector _, IntervalVector _ -> {
        for (int i = 0; i < count; i++) {
          target.copyFrom(source, from + i, at + i);
        }
        return;
      }
    }
    for (int i = 0; source.mayHaveNulls() && i < count; i++) {
      if (source.isNull(from + i)) {
        target.setNull(at + i);
      }
    }
  }
}
