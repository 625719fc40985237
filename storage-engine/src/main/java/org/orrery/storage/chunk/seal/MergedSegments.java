package org.orrery.storage.chunk.seal;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.chunk.container.SealedRows;
import org.orrery.storage.chunk.row.RowIds;
import org.orrery.storage.chunk.row.Translation;
import org.orrery.storage.manifest.SegmentFile;

/**
 * Segments merged into a file that is durable but not yet part of their chunk.
 *
 * @param input what was merged
 * @param file the file; null when no row was left
 * @param rows its rows; null likewise
 * @param ordinals for each source, for each of its rows, the ordinal in the file, -1 for rows left
 *     out
 */
public record MergedSegments(
    MergeInput input, @Nullable SegmentFile file, @Nullable SealedRows rows, List<int[]> ordinals) {

  public MergedSegments {
    ordinals = List.copyOf(ordinals);
  }

  /** Removes the file, which is not to become part of its chunk. */
  public void discard() {
    if (rows != null) {
      rows.discard();
    }
  }

  /** Removes the sources' files once their readers are done; the manifest must not have them. */
  public void discardSources() {
    input.sources().forEach(each -> each.rows().discard());
  }

  /** The old row ids. */
  public Translation[] translations(long retiredAfter) {
    return translations(input, ordinals, retiredAfter);
  }

  private static Translation[] translations(
      MergeInput input, List<int[]> ordinals, long retiredAfter) {
    var translations = new Translation[ordinals.size()];
    for (int i = 0; i < translations.length; i++) {
      long first = RowIds.sealed(input.sources().get(i).file().container(), 0);
      translations[i] = new Translation(first, ordinals.get(i), input.container(), retiredAfter);
    }
    return translations;
  }

  /**
   * All old row ids for the file beside the segment: the ids in the sources, and the earlier ids of
   * the sources' rows that may still be in use.
   */
  public static List<Translation> allTranslations(MergeInput input, List<int[]> ordinals) {
    var known = new ArrayList<>(input.names());
    known.addAll(List.of(translations(input, ordinals, Long.MAX_VALUE)));
    return Translation.into(input.container(), known);
  }
}
