package org.orrery.cluster.keepers;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.orrery.cluster.keepers.KeeperMessages.Finding;
import org.orrery.cluster.keepers.KeeperMessages.Question;
import org.orrery.cluster.keepers.KeeperMessages.Report;
import org.orrery.cluster.keepers.KeeperMessages.Scrutiny;
import org.orrery.storage.api.cluster.ChunkPlacement;

/**
 * The keepers' answers about their copies of some files. One thread.
 *
 * <p>A keeper confirms a file when it has a copy, does not give it up, and knows the same version
 * of the chunk's assignment as the asker.
 */
final class Confirmations {

  private final Map<Path, KeeperSet> assignments;
  private final Map<String, List<Path>> asked = new TreeMap<>();
  private final Map<String, CompletableFuture<byte[]>> answers = new TreeMap<>();
  private final Map<String, Map<Path, Finding>> findings = new HashMap<>();
  private final Map<String, IOException> failures = new TreeMap<>();

  /**
   * Asks all keepers side by side; {@link #await} comes next.
   *
   * @param assignments of the chunks of at most {@link KeeperMessages#FILES_MAX} files
   */
  Confirmations(
      KeeperNodes nodes, Map<Path, KeeperSet> assignments, long afterIndex, Scrutiny scrutiny) {
    this.assignments = assignments;
    assignments.forEach(
        (path, assignment) -> {
          for (String keeper : assignment.keepers()) {
            asked.computeIfAbsent(keeper, _ -> new ArrayList<>()).add(path);
          }
        });
    asked.forEach(
        (keeper, paths) ->
            answers.put(
                keeper, new Question(afterIndex, scrutiny, paths).sendUnlessSilent(nodes, keeper)));
  }

  /** What {@link #await} waits for, by keeper. */
  Map<String, CompletableFuture<byte[]>> answers() {
    return answers;
  }

  /** Waits until all keepers have answered or failed. */
  @CanIgnoreReturnValue
  Confirmations await() {
    asked.forEach(
        (keeper, paths) -> {
          try {
            List<Finding> said =
                Report.await(Objects.requireNonNull(answers.get(keeper))).findings();
            Map<Path, Finding> byPath = new HashMap<>();
            for (int each = 0; each < Math.min(paths.size(), said.size()); each++) {
              byPath.put(paths.get(each), said.get(each));
            }
            findings.put(keeper, byPath);
          } catch (IOException e) {
            failures.put(keeper, e);
          }
        });
    return this;
  }

  /** The keepers that have not answered, each with the reason. */
  Map<String, IOException> failures() {
    return failures;
  }

  /** The keepers that have not confirmed a file. */
  List<String> lacking(Path path) {
    KeeperSet assignment = Objects.requireNonNull(assignments.get(path));
    return assignment.keepers().stream()
        .filter(keeper -> !finding(keeper, path).confirms(assignment))
        .toList();
  }

  /** The fingerprint of a file that all its keepers have confirmed alike; else null. */
  @Nullable Fingerprint agreed(Path path) {
    List<String> keepers = Objects.requireNonNull(assignments.get(path)).keepers();
    if (Set.copyOf(keepers).size() < ChunkPlacement.COPIES_MIN || !lacking(path).isEmpty()) {
      return null;
    }
    Fingerprint first = finding(keepers.getFirst(), path).print();
    return keepers.stream().allMatch(each -> finding(each, path).print().equals(first))
        ? first
        : null;
  }

  private Finding finding(String keeper, Path path) {
    return findings.getOrDefault(keeper, Map.of()).getOrDefault(path, Finding.NOTHING);
  }
}
