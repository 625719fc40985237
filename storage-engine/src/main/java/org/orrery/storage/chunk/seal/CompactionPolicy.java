package org.orrery.storage.chunk.seal;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.orrery.data.Batch;
import org.orrery.storage.api.MergeScope;
import org.orrery.storage.chunk.container.ChunkVersion;
import org.orrery.storage.chunk.container.SegmentFiles;
import org.orrery.storage.chunk.container.SegmentView;

/**
 * Chooses which segments of a chunk to merge. It takes segments of like size, so that a row is
 * written a logarithmic number of times and a few late rows cause no rewrite of the whole chunk. It
 * also takes unsorted segments of large transactions, which need twice the space; a segment with
 * many deleted rows; and a quiet chunk's segment that is not in the table's present order. All
 * snapshots must see a segment's rows, and its old row ids must be out of use.
 */
public final class CompactionPolicy {

  /** Below this size does not matter. */
  private static final long SMALL_ROWS = 65_536;

  /** A segment with more than a fifth of its rows gone is written anew. */
  private static final int GONE_SHARE = 5;

  /**
   * A quiet chunk is rewritten once a twentieth of its rows is gone; scans pass over fewer at next
   * to no cost.
   */
  private static final int QUIET_GONE_SHARE = 20;

  /** Fewer rows than a block's are worth getting rid of if they take about so many bytes. */
  private static final long GONE_BYTES_MIN = 1L << 20;

  /** What blocks may take in the file: of one row all its block's values are decoded. */
  private static final long BLOCK_BYTES = 16L << 20;

  private final CompactionLimits limits;
  private final boolean isQuiet;
  private final int segmentsMin;
  private final int goneShare;

  public CompactionPolicy(CompactionLimits limits, boolean isQuiet) {
    this.limits = limits;
    this.isQuiet = isQuiet;
    this.segmentsMin = isQuiet ? 2 : limits.segmentsMin();
    this.goneShare = isQuiet ? QUIET_GONE_SHARE : GONE_SHARE;
  }

  /** A segment with the rows that are left of it. */
  private record Candidate(SegmentView segment, long rows) {

    long bytes() {
      return segment.file().bytes();
    }

    /** Whether its rows are so long that its blocks are large enough. */
    boolean hasFullBlocks() {
      return blockBytes(rows, bytes()) > BLOCK_BYTES / 2;
    }

    /** Whether more than one of {@code goneShare} rows is gone, and that is worth a new file. */
    boolean isWorn(int goneShare) {
      long all = segment.rows().rowCount();
      long gone = all - rows;
      return rows == 0
          || (gone * goneShare > all
              && (gone >= Batch.ROWS_MAX || bytes() / all * gone >= GONE_BYTES_MIN));
    }

    boolean isUnsorted(ChunkVersion version) {
      return isKnownOutOfOrder(version) && segment.rows().meta().sortColumns().isEmpty();
    }

    /** Does not open files: after a start that would be all of them. */
    boolean isKnownOutOfOrder(ChunkVersion version) {
      return SegmentFiles.isKnownOutOfOrder(segment, version.schema());
    }

    boolean isOutOfOrder(ChunkVersion version) {
      return !SegmentFiles.isInOrder(segment, version.schema());
    }
  }

  /** The segments to merge, in the order they have in the chunk; none when it is not worth it. */
  public List<SegmentView> choose(ChunkVersion version, long horizon) {
    if (isDone(version)) {
      return List.of();
    }
    List<Candidate> candidates =
        candidates(version, horizon).stream()
            .filter(each -> hasSettledIds(each.segment(), version, horizon))
            .toList();
    List<Candidate> unsorted =
        candidates.stream().filter(each -> each.isUnsorted(version)).toList();
    if (!unsorted.isEmpty()) {
      return inOrder(version, together(unsorted));
    }
    List<Candidate> like = firstOfLikeSize(version, candidates);
    return like.isEmpty()
        ? alone(
            candidates,
            each -> each.isWorn(goneShare) || (isQuiet && each.isKnownOutOfOrder(version)))
        : inOrder(version, like);
  }

  /** The smallest segments of like size that are enough for a merge; none when there are none. */
  private List<Candidate> firstOfLikeSize(ChunkVersion version, List<Candidate> candidates) {
    List<Candidate> open = withOpenBlocks(candidates);
    for (int first = 0; first < open.size(); first++) {
      int end = endOfLike(open, first);
      List<Candidate> like = open.subList(first, end);
      // A plain table may grow without ever becoming quiet.
      if (like.size() >= segmentsMin || (version.schema().partitioning() == null && isFull(like))) {
        return like;
      }
    }
    return List.of();
  }

  /** Whether it is no use to wait for more segments like these, since not one more would fit. */
  private boolean isFull(List<Candidate> like) {
    long rows = like.stream().mapToLong(Candidate::rows).sum();
    return like.size() > 1 && rows + like.getLast().rows() > limits.rowsMax();
  }

  /** Most chunks are one whole segment; of the many there may be, each is looked at again. */
  private static boolean isDone(ChunkVersion version) {
    SegmentView[] segments = version.segments();
    return segments.length == 0
        || (segments.length == 1
            && segments[0].deletes().isEmpty()
            && segments[0].rows().rowCount() > 0
            && !SegmentFiles.isKnownOutOfOrder(segments[0], version.schema()));
  }

  /**
   * The segments to merge next on the way to as few as the scope asks for, all of them in order and
   * none with many deleted rows; none when there is nothing left to do.
   */
  public List<SegmentView> chooseNow(ChunkVersion version, long horizon, MergeScope scope) {
    List<Candidate> candidates = candidates(version, horizon);
    if (scope == MergeScope.WITH_DELETED) {
      return oldestWithDeleted(candidates);
    }
    List<Candidate> together =
        scope == MergeScope.ALL ? together(candidates) : firstOfLikeSize(version, candidates);
    return together.size() > 1
        ? inOrder(version, together)
        : alone(candidates, each -> each.isWorn(goneShare) || each.isOutOfOrder(version));
  }

  /** A segment that was written anew comes last, should more of its rows be deleted. */
  private static List<SegmentView> oldestWithDeleted(List<Candidate> candidates) {
    return candidates.stream()
        .filter(each -> each.rows() < each.segment().rows().rowCount())
        .map(Candidate::segment)
        .min(Comparator.comparingInt(each -> each.file().container()))
        .stream()
        .toList();
  }

  /**
   * The first candidates that the limits allow to be merged; the first alone when there are none.
   */
  private List<Candidate> together(List<Candidate> candidates) {
    List<Candidate> open = withOpenBlocks(candidates);
    return open.size() > 1
        ? open.subList(0, endOfSum(open))
        : candidates.subList(0, Math.min(1, candidates.size()));
  }

  private static List<Candidate> withOpenBlocks(List<Candidate> candidates) {
    return candidates.stream().filter(each -> !each.hasFullBlocks()).toList();
  }

  /** Bytes of a full block of a file, or of its only one. */
  private static long blockBytes(long rows, long fileBytes) {
    return rows <= Batch.ROWS_MAX ? fileBytes : fileBytes / rows * Batch.ROWS_MAX;
  }

  /** Behind the last candidate that the limits allow to be merged with those before it. */
  private int endOfSum(List<Candidate> candidates) {
    long rows = 0;
    long bytes = 0;
    int end = 0;
    while (end < Math.min(candidates.size(), limits.segmentsMax())) {
      rows += candidates.get(end).rows();
      bytes += candidates.get(end).bytes();
      if (end > 0 && !fits(rows, bytes)) {
        break;
      }
      end++;
    }
    return end;
  }

  private boolean fits(long rows, long bytes) {
    return rows <= limits.rowsMax() && blockBytes(rows, bytes) <= BLOCK_BYTES;
  }

  private static List<SegmentView> alone(List<Candidate> candidates, Predicate<Candidate> wanted) {
    return candidates.stream().filter(wanted).limit(1).map(Candidate::segment).toList();
  }

  /** Segments that may be merged, smallest first. */
  private static List<Candidate> candidates(ChunkVersion version, long horizon) {
    return Arrays.stream(version.segments())
        .filter(
            each ->
                !each.rows().isDamaged()
                    && each.versions() == null
                    && each.file().maxCsn() <= horizon)
        .map(each -> new Candidate(each, each.rows().rowCount() - each.deletedAt(horizon)))
        .sorted(Comparator.comparingLong(Candidate::rows))
        .toList();
  }

  private static boolean hasSettledIds(SegmentView segment, ChunkVersion version, long horizon) {
    return Arrays.stream(Sealing.live(version.translations(), horizon))
        .noneMatch(each -> each.container() == segment.file().container());
  }

  /** Behind the last candidate that is not much larger than those before it together. */
  private int endOfLike(List<Candidate> candidates, int first) {
    long sum = candidates.get(first).rows();
    long bytes = candidates.get(first).bytes();
    int end = first + 1;
    while (end < candidates.size() && end - first < limits.segmentsMax()) {
      long rows = candidates.get(end).rows();
      bytes += candidates.get(end).bytes();
      if (rows > Math.max(2 * sum, SMALL_ROWS) || !fits(sum + rows, bytes)) {
        break;
      }
      sum += rows;
      end++;
    }
    return end;
  }

  private static List<SegmentView> inOrder(ChunkVersion version, List<Candidate> chosen) {
    List<SegmentView> wanted = chosen.stream().map(Candidate::segment).toList();
    return Arrays.stream(version.segments()).filter(wanted::contains).toList();
  }
}
