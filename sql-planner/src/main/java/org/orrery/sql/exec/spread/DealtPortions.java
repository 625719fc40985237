package org.orrery.sql.exec.spread;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.orrery.base.list.Each;
import org.orrery.data.type.SqlType;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.portion.Portioning;
import org.orrery.sql.exec.scan.Pipelines;
import org.orrery.sql.exec.scan.Portion;
import org.orrery.sql.exec.scan.ScanSplits;
import org.orrery.storage.api.PieceReader;
import org.orrery.storage.api.ScanRequest;
import org.orrery.storage.api.SealedPiece;

/**
 * The portions that a node computes for the leader.
 *
 * @param linkCount so many links at the bottom of the fragment run for each portion
 * @param rows about how many the portions have
 * @param sealed the segments by chunk, which the node fetches from others unless it keeps them
 * @param parts in the order of the result
 */
public record DealtPortions(
    int linkCount, long rows, Map<Long, List<SealedPiece>> sealed, List<Part> parts) {

  /**
   * One portion.
   *
   * @param chunks the ids of the chunks that may have its rows
   * @param unsealed its other rows by chunk
   */
  public record Part(Portion portion, List<Long> chunks, Map<Long, byte[]> unsealed) {}

  /** Has the links at the bottom of a fragment run for these portions. */
  public Portioning portioning(PhysicalPlan fragment) {
    List<PhysicalPlan> links = Pipelines.links(fragment);
    return Portioning.ofFragment(
        links.get(links.size() - linkCount), Each.mapped(parts, Part::portion), rows);
  }

  /** Whether nothing of a fragment is above the portions. */
  public boolean areAllOf(PhysicalPlan fragment) {
    return Pipelines.links(fragment).size() == linkCount;
  }

  /** What opens the rows of each portion, in the order that the leader has. */
  public Function<Portion, List<ScanSplits.Opener>> openers(
      ScanRequest request, List<SqlType> types, PieceReader files) {
    var partOf = new IdentityHashMap<Portion, Part>();
    parts.forEach(part -> partOf.put(part.portion, part));
    return portion -> openers(Objects.requireNonNull(partOf.get(portion)), request, types, files);
  }

  private List<ScanSplits.Opener> openers(
      Part part, ScanRequest request, List<SqlType> types, PieceReader files) {
    var openers = new ArrayList<ScanSplits.Opener>();
    for (long chunkId : part.chunks) {
      for (SealedPiece piece : sealed.getOrDefault(chunkId, List.of())) {
        openers.add(
            new ScanSplits.Opener(
                chunkId,
                () -> part.portion.open(request, narrow -> files.opener(narrow).apply(piece))));
      }
      byte[] rest = part.unsealed.get(chunkId);
      if (rest != null) {
        openers.add(new ScanSplits.Opener(chunkId, () -> new SentRowsCursor(types, rest)));
      }
    }
    return openers;
  }
}
