package org.orrery.cluster.keepers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.cluster.keepers.NodeRoom.Standing;
import org.orrery.storage.api.cluster.ChunkPlacement.Rule;

/** Where the leader's plan puts chunks. */
class BalanceTest implements PlacedTables {

  private static final int CHUNKS = 240;

  private final KeeperPlan plan =
      new KeeperPlan(new PlacementFile(new SimFileStore(), Path.of("p")), this);
  private final Map<String, NodeRoom> rooms = new TreeMap<>();
  private Rule rule = Rule.DEFAULT;
  private long chunksOfATable = Long.MAX_VALUE;
  private long chunks = CHUNKS;

  @Override
  public long tableOf(long chunkId) {
    return chunkId < chunks ? chunkId / chunksOfATable : -1;
  }

  @Override
  public long lastChunkId() {
    return chunks - 1;
  }

  @Override
  public Rule ruleOf(long table) {
    return rule;
  }

  /** Reviews with some nodes added or changed, each named by a letter. */
  private void set(String names, double weight, Standing standing) {
    names
        .chars()
        .mapToObj(Character::toString)
        .forEach(name -> rooms.put(name, new NodeRoom(name, weight, standing)));
    plan.review(
        List.copyOf(rooms.values()),
        LongStream.range(0, chunks).boxed().collect(Collectors.toSet()));
  }

  private List<String> keepers(long chunkId) {
    return Objects.requireNonNull(plan.place(chunkId)).keepers();
  }

  private List<List<String>> all() {
    return LongStream.range(0, chunks).mapToObj(this::keepers).toList();
  }

  /** The chunks of each node, in the order of the names. */
  private List<Integer> shares(long from) {
    List<List<String>> counted = all().subList((int) from, (int) chunks);
    return rooms.keySet().stream()
        .map(name -> (int) counted.stream().filter(each -> each.contains(name)).count())
        .toList();
  }

  @Test
  void neighboursInTimeHaveDifferentReaders() {
    for (String names : List.of("abc", "de")) {
      set(names, 1, Standing.OPEN);
      long first = chunks;
      chunks += CHUNKS;
      for (long id = first + 1; id < chunks; id++) {
        assertThat(keepers(id - 1).getFirst()).isNotEqualTo(keepers(id).getFirst());
      }
    }
  }

  @Test
  void aFourthNodeTakesItsShareAndNothingElseMoves() {
    set("abc", 1, Standing.OPEN);
    set("d", 1, Standing.LEARNING);
    assertThat(shares(0)).containsExactly(240, 240, 240, 0);

    set("d", 1, Standing.OPEN);
    chunks += 40;

    assertThat(shares(CHUNKS)).containsExactly(30, 30, 30, 30);
    assertThat(shares(0)).containsExactly(210, 210, 210, 210);
    assertThat(all().stream().filter(each -> each.getFirst().equals("d")).count())
        .isBetween(50L, 90L);
    List<List<String>> before = all();
    set("d", 1, Standing.OPEN);
    assertThat(all()).isEqualTo(before);
  }

  @Test
  void tablesOfOneChunkSpreadToo() {
    chunksOfATable = 1;
    set("abc", 1, Standing.OPEN);
    set("d", 1, Standing.OPEN);

    assertThat(shares(0)).containsExactly(180, 180, 180, 180);
  }

  @Test
  void sharesFollowVolumesAndRoom() {
    chunks = 0;
    set("abcd", 1, Standing.OPEN);
    set("e", 2, Standing.OPEN);
    set("f", 1, Standing.SHORT);
    chunks = CHUNKS;

    assertThat(shares(0)).containsExactly(120, 120, 120, 120, 240, 0);
  }

  @Test
  void aBusyNodeKeepsItsChunksAndGetsItsShareOfNewOnesLater() {
    set("abcd", 1, Standing.OPEN);
    set("d", 1, Standing.BUSY);
    chunks += 40;
    set("", 1, Standing.OPEN);
    assertThat(shares(0)).containsExactly(220, 220, 220, 180);

    set("d", 1, Standing.OPEN);
    assertThat(shares(0)).containsOnly(210);
  }

  @Test
  void aSilentNodeKeepsItsChunksUntilItIsDead() {
    set("abcde", 1, Standing.OPEN);
    set("e", 1, Standing.SILENT);
    assertThat(shares(0)).containsOnly(144);

    set("e", 1, Standing.DEAD);
    assertThat(shares(0)).containsExactly(180, 180, 180, 180, 0);

    set("d", 1, Standing.LEAVING);
    set("c", 1, Standing.DEAD);
    assertThat(all()).allMatch(each -> each.size() == 3 && !each.contains("d"));
  }

  @Test
  void chunksFollowTheirRule() {
    set("abcde", 1, Standing.OPEN);
    rule = new Rule(4, Set.of("a", "b", "c", "d"), Set.of());
    assertThat(plan.isReviewed(List.copyOf(rooms.values()))).isFalse();
    set("", 1, Standing.OPEN);
    assertThat(shares(0)).containsExactly(240, 240, 240, 240, 0);

    rule = new Rule(3, Set.of("a", "e"), Set.of());
    set("", 1, Standing.OPEN);
    assertThat(shares(0)).containsExactly(240, 80, 80, 80, 240);

    rule = new Rule(3, Set.of(), Set.of("a"));
    set("", 1, Standing.OPEN);
    chunks += 4;
    assertThat(shares(0).getFirst()).isEqualTo(240);
  }

  @Test
  void aPinnedChunkStaysUntilAKeeperDies() {
    set("abcde", 1, Standing.OPEN);
    LongStream.range(0, chunks).forEach(id -> plan.pin(id, List.of("c", "a", "b", "d")));
    set("", 1, Standing.OPEN);
    assertThat(all()).containsOnly(List.of("c", "a", "b", "d"));

    set("a", 1, Standing.DEAD);
    assertThat(all()).containsOnly(List.of("c", "e", "b", "d"));
  }

  @Test
  void aPinnedChunkFollowsItsTablesFactorDownToItsFirstKeepers() {
    rule = new Rule(4, Set.of(), Set.of());
    set("abcde", 1, Standing.OPEN);
    LongStream.range(0, chunks).forEach(id -> plan.pin(id, List.of("c", "a", "e", "d")));

    rule = Rule.DEFAULT;
    set("", 1, Standing.OPEN);

    assertThat(all()).containsOnly(List.of("c", "a", "e"));
  }

  @Test
  void aPinnedChunkKeepsTheCopiesThatItGotBeyondTheFactor() {
    set("abcde", 1, Standing.OPEN);
    LongStream.range(0, chunks).forEach(id -> plan.pin(id, List.of("c", "a", "e", "d")));

    rule = new Rule(5, Set.of(), Set.of());
    set("", 1, Standing.OPEN);
    rule = Rule.DEFAULT;
    set("", 1, Standing.OPEN);

    assertThat(all()).containsOnly(List.of("c", "a", "e", "d"));
  }

  @Test
  void movesComeToAnEndWhateverTheNodes() {
    var random = new SplittableRandom(Long.getLong("orrery.seed", 1));
    chunksOfATable = 7;
    set("abcdef", 1, Standing.OPEN);
    for (int step = 0; step < 40; step++) {
      Standing standing =
          random.nextBoolean()
              ? Standing.OPEN
              : List.of(
                      Standing.BUSY,
                      Standing.SHORT,
                      Standing.SILENT,
                      Standing.LEARNING,
                      Standing.DEAD)
                  .get(random.nextInt(5));
      set(Character.toString('a' + random.nextInt(6)), 1 + random.nextInt(40) / 10.0, standing);
      List<List<String>> before = List.of();
      for (int review = 0; !before.equals(all()); review++) {
        assertThat(review).isLessThan(10);
        before = all();
        set("", 1, Standing.OPEN);
      }
      assertThat(before).allMatch(each -> each.size() == 3 && Set.copyOf(each).size() == 3);
    }
  }

  @Test
  void manyChunksAreSpreadInOneReview() {
    chunks = 100_000;
    set("abc", 1, Standing.OPEN);
    set("de", 1, Standing.OPEN);

    assertThat(shares(0)).allMatch(share -> Math.abs(share - 60_000) < 10);
  }
}
