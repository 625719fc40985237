package org.orrery.sql.exec.join;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Batch;
import org.orrery.sql.exec.eval.ExpressionCompiler;
import org.orrery.sql.exec.plan.Band;
import org.orrery.sql.exec.plan.Clue;

/** The right rows of a join, arranged for one {@link Clue}. Immutable. */
interface ClueIndex {

  /** Searches for one left batch after the other. Used by one thread. */
  interface Search {
    /** Begins with the left rows at some positions. */
    void begin(Batch left, int @Nullable [] positions, int count);

    /** Adds the candidates for a left row with a key; false when any row may be its partner. */
    boolean find(int position, int key);
  }

  /** A search that adds what it finds to {@code found}. */
  Search search(ExpressionCompiler expressions, CandidateRanges found);

  /** Bytes of heap held, roughly. */
  long retainedBytes();

  /** Whether it holds nothing of an outer row. */
  boolean isFixed();

  /** Arranges rows for a clue. What does not fit into so many bytes narrows nothing. */
  static ClueIndex of(Clue clue, RightRows rows, long bytesMax) {
    return switch (clue) {
      case Band band ->
          (long) BandIndex.ROW_BYTES * rows.keyOfRow().length > bytesMax
              ? new Several(List.of(), true)
              : new BandIndex(band, rows);
      case Clue.Prefix(Band band) -> of(band, rows, bytesMax);
      case Clue.Terms terms -> new TermIndex(terms, rows, bytesMax);
      case Clue.AllOf(List<Clue> all) -> new Several(of(all, rows, bytesMax), true);
      case Clue.AnyOf(List<Clue> any) -> new Several(of(any, rows, bytesMax), false);
    };
  }

  private static List<ClueIndex> of(List<Clue> clues, RightRows rows, long bytesMax) {
    var indexes = new ArrayList<ClueIndex>();
    long bytesLeft = bytesMax;
    for (Clue clue : clues) {
      indexes.add(of(clue, rows, bytesLeft));
      bytesLeft -= indexes.getLast().retainedBytes();
    }
    return indexes;
  }

  /**
   * Several indexes.
   *
   * @param isEachEnough whether each finds all partners, so that a row goes by the one that has the
   *     fewest candidates for it
   */
  record Several(List<ClueIndex> indexes, boolean isEachEnough) implements ClueIndex {
    @Override
    public Search search(ExpressionCompiler expressions, CandidateRanges found) {
      Search[] searches =
          indexes.stream().map(each -> each.search(expressions, found)).toArray(Search[]::new);
      return new Search() {
        @Override
        public void begin(Batch left, int @Nullable [] positions, int count) {
          for (Search search : searches) {
            search.begin(left, positions, count);
          }
        }

        @Override
        public boolean find(int position, int key) {
          return isEachEnough ? findFewest(position, key) : findAll(position, key);
        }

        private boolean findAll(int position, int key) {
          for (Search search : searches) {
            if (!search.find(position, key)) {
              return false;
            }
          }
          return true;
        }

        private boolean findFewest(int position, int key) {
          int first = found.count();
          long fewest = Long.MAX_VALUE;
          for (int i = 0; i < searches.length && fewest > 1; i++) {
            int own = found.count();
            long size = searches[i].find(position, key) ? found.rowsFrom(own) : Long.MAX_VALUE;
            if (size < fewest) {
              found.remove(first, own);
              fewest = size;
            } else {
              found.remove(own, found.count());
            }
          }
          return fewest < Long.MAX_VALUE;
        }
      };
    }

    @Override
    public long retainedBytes() {
      return indexes.stream().mapToLong(ClueIndex::retainedBytes).sum();
    }

    @Override
    public boolean isFixed() {
      return indexes.stream().allMatch(ClueIndex::isFixed);
    }
  }
}
