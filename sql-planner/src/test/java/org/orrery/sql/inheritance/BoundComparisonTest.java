package org.orrery.sql.inheritance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.catalog.PartitionBound;

class BoundComparisonTest {

  private static String literal(int value) {
    return value < 0 ? "'" + value + "'" : String.valueOf(value);
  }

  /** Whether a row is not before an edge. */
  private static boolean isFrom(List<Integer> row, List<Integer> edge) {
    for (int i = 0; i < edge.size(); i++) {
      if (!row.get(i).equals(edge.get(i))) {
        return row.get(i) > edge.get(i);
      }
    }
    return true;
  }

  private record Cell(List<Integer> from, List<Integer> to) {
    static Cell draw(Draws draws, int columns) {
      return new Cell(
          draws.list(columns, columns, () -> draws.between(-2, 2)),
          draws.list(columns, columns, () -> draws.between(-2, 2)));
    }

    boolean has(List<Integer> row) {
      return isFrom(row, from) && !isFrom(row, to);
    }

    PartitionBound bound() {
      return new PartitionBound.Range(
          from.stream().map(BoundComparisonTest::literal).toList(),
          to.stream().map(BoundComparisonTest::literal).toList());
    }
  }

  private static BoundComparison ofIntegers(int columns) {
    return new BoundComparison(
        Collections.nCopies(columns, BuiltinTypes.INT4), Collections.nCopies(columns, ""));
  }

  @Test
  void rangesAreApartOnlyWithoutACommonRow() {
    Draws.repeat(
        2_000,
        draws -> {
          int columns = draws.between(1, 2);
          Cell a = Cell.draw(draws, columns);
          Cell b = Cell.draw(draws, columns);
          if (!a.has(a.from()) || !b.has(b.from())) {
            return;
          }
          boolean overlap = a.has(b.from()) || b.has(a.from());
          boolean areApart = ofIntegers(columns).areApart(a.bound(), b.bound());
          // With a second column it may leave the answer to SQL.
          if (columns == 1 || overlap) {
            assertThat(areApart).as("%s and %s", a, b).isEqualTo(!overlap);
          }
        });
  }

  @Test
  void hashBoundsOverlapWhenSomeHashHasBothRemainders() {
    Draws.repeat(
        500,
        draws -> {
          int m = draws.between(1, 12);
          int n = draws.between(1, 12);
          var a = new PartitionBound.Hash(m, draws.between(0, m - 1));
          var b = new PartitionBound.Hash(n, draws.between(0, n - 1));
          boolean overlap =
              IntStream.range(0, m * n)
                  .anyMatch(hash -> hash % m == a.remainder() && hash % n == b.remainder());
          assertThat(ofIntegers(1).overlap(a, b)).isEqualTo(String.valueOf(overlap));
        });
  }
}
