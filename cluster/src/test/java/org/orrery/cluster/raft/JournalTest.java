package org.orrery.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.sim.SimFileStore;
import org.orrery.base.seam.sim.SimRng;

/** The journal against a list, with power cuts and damage. */
class JournalTest {

  private static final long SEED = Long.getLong("orrery.seed", 1);
  private static final int SEEDS = Integer.getInteger("orrery.cluster.seeds", 1_000);
  private static final Path DIRECTORY = Path.of("journal");
  private static final int FILE_BYTES = 4 << 10;

  private SimFileStore files = new SimFileStore();
  private JournalFiles directory = new JournalFiles(files, DIRECTORY, FILE_BYTES);

  private Journal open(Rng rng) throws IOException {
    directory = new JournalFiles(files, DIRECTORY, FILE_BYTES);
    return Journal.open(directory, rng);
  }

  private static JournalEntry entry(long term, long index) {
    var body = new byte[(int) (index * 97 % 700)];
    Arrays.fill(body, (byte) (term + index));
    return new JournalEntry(new EntryId(term, index), false, body);
  }

  private static void sync(Journal journal) throws IOException {
    for (JournalFile file : journal.beginSync()) {
      file.sync();
    }
    journal.endSync();
  }

  private static List<EntryId> readAll(Journal journal) throws IOException {
    List<JournalEntry> entries =
        journal.read(journal.base().index(), journal.last().index(), Integer.MAX_VALUE);
    for (JournalEntry each : entries) {
      assertThat(each.body()).isEqualTo(entry(each.id().term(), each.index()).body());
    }
    return entries.stream().map(JournalEntry::id).toList();
  }

  @Test
  void aPowerCutKeepsWhatWasDurable() throws IOException {
    for (long seed = SEED; seed < SEED + SEEDS; seed++) {
      files = new SimFileStore();
      run(new SimRng(seed), "orrery.seed=" + seed);
    }
  }

  private void run(Rng rng, String title) throws IOException {
    Journal journal = open(rng);
    List<EntryId> model = new ArrayList<>(List.of(EntryId.START));
    long term = 1;
    long committed = 0;
    for (int step = 0; step < 300; step++) {
      switch (rng.nextInt(16)) {
        case 0, 1 -> sync(journal);
        case 2 -> {
          long keep = committed + rng.nextInt((int) (model.size() - committed));
          journal.cutAfter(keep);
          model.subList((int) keep + 1, model.size()).clear();
          term++;
        }
        case 3 -> {
          committed = Math.max(committed, journal.durableIndex() - rng.nextInt(5));
          for (JournalFile file : journal.purge(committed)) {
            directory.giveBack(file);
          }
        }
        case 4 -> directory.keepSpare();
        case 5 -> {
          long durable = journal.durableIndex();
          files = files.crash(rng.nextLong());
          journal = open(rng);
          assertThat(journal.has(model.get((int) durable))).as(title).isTrue();
          assertThat(journal.base().index()).as(title).isLessThanOrEqualTo(committed);
          model.subList((int) journal.base().index() + 1, model.size()).clear();
          model.addAll(readAll(journal));
          term++;
        }
        default -> {
          model.add(new EntryId(term, model.size()));
          journal.append(entry(term, model.size() - 1));
        }
      }
      assertThat(journal.last()).as(title).isEqualTo(model.getLast());
    }
    assertThat(readAll(journal))
        .as(title)
        .isEqualTo(model.subList((int) journal.base().index() + 1, model.size()));
  }

  @Test
  void anEmptyFileThatACrashHasLeftIsNoRoom() throws IOException {
    var rng = new SimRng(SEED);
    var _ = open(rng);
    var _ = directory.take();
    files = files.crash(SEED);

    Journal journal = open(rng);

    assertThat(journal.hasRoom(FILE_BYTES / 4)).isFalse();
    directory.keepSpare();
    assertThat(directory.take().length()).isEqualTo(FILE_BYTES);
  }

  @Test
  void aJournalOpensOnAVolumeThatHadNoRoomForAFilesHeader() throws IOException {
    var rng = new SimRng(SEED);
    Journal journal = open(rng);
    files.setVolumeBytes(files.volumeBytes() - files.freeBytes());
    assertThatThrownBy(() -> journal.append(entry(1, 1))).isInstanceOf(IOException.class);
    journal.close();

    assertThat(open(rng).last()).isEqualTo(EntryId.START);
  }

  @Test
  void aShortFileDoesNotGrowWhileThereIsASpareOne() throws IOException {
    var rng = new SimRng(SEED);
    Journal journal = open(rng);
    journal.append(entry(1, 1));
    directory.keepSpare();
    files.setVolumeBytes(files.volumeBytes() - files.freeBytes());

    journal.append(entry(1, 2));
    sync(journal);
    files = files.crash(SEED);

    assertThat(readAll(open(rng))).containsExactly(new EntryId(1, 1), new EntryId(1, 2));
  }

  @Test
  void aRestartGivesUpAllEntries() throws IOException {
    var rng = new SimRng(SEED);
    Journal journal = open(rng);
    for (int index = 1; index <= 40; index++) {
      journal.append(entry(1, index));
    }

    journal.restart(new EntryId(3, 100));
    files = files.crash(SEED);
    Journal opened = open(rng);

    assertThat(opened.base()).isEqualTo(opened.last()).isEqualTo(new EntryId(3, 100));
  }

  @Test
  void aFlippedBitNeverCostsADurableEntryUnnoticed() throws IOException {
    var rng = new SimRng(SEED);
    Journal journal = open(rng);
    for (int index = 1; index <= 40; index++) {
      journal.append(entry(1, index));
      sync(journal);
    }
    SimFileStore sound = files;
    int refused = 0;

    for (int round = 0; round < 500; round++) {
      files = sound.crash(round);
      List<Path> names = files.list(DIRECTORY);
      Path file = DIRECTORY.resolve(names.get(rng.nextInt(names.size())));
      files.flipBit(file, rng.nextInt(8 * files.content(file).length));
      try {
        // Damage in the last entry looks like a write that was cut off.
        assertThat(readAll(open(rng))).as("round %d", round).hasSizeGreaterThanOrEqualTo(39);
      } catch (OrreryException e) {
        assertThat(e.state()).isEqualTo(SqlState.DATA_CORRUPTED);
        refused++;
      }
    }

    assertThat(refused).isGreaterThan(400);
  }

  @Test
  void aJournalThatLacksWhatWasAppliedIsRefused() throws IOException {
    Journal journal = open(new SimRng(SEED));
    journal.append(entry(1, 1));

    assertThatThrownBy(() -> journal.resume(new EntryId(1, 2), Members.NONE))
        .hasMessage("the journal lacks entry 2");
  }
}
