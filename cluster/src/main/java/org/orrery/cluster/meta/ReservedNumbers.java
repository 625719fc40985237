package org.orrery.cluster.meta;

import java.util.function.BooleanSupplier;
import org.orrery.cluster.tso.TransactionNumbers;
import org.orrery.storage.api.SequenceStore;

/** Keeps how far the numbers of transactions are reserved, as the position of a sequence. */
public final class ReservedNumbers implements TransactionNumbers.Reservation {

  /** The ids of all other sequences are OIDs. */
  private static final long SEQUENCE = -1;

  private final MetaShard meta;
  private final BooleanSupplier areUpgraded;

  /**
   * The reservation in the meta group.
   *
   * @param areUpgraded whether no older node can lead any more. It would give greater numbers and
   *     not store them, so nothing is stored until then.
   */
  public ReservedNumbers(MetaShard meta, BooleanSupplier areUpgraded) {
    this.meta = meta;
    this.areUpgraded = areUpgraded;
  }

  @Override
  public long end() {
    SequenceStore.State stored = meta.sequence(SEQUENCE);
    return stored == null ? 0 : stored.lastValue();
  }

  @Override
  public void extendTo(long number) {
    if (end() != 0 || areUpgraded.getAsBoolean()) {
      meta.setSequence(SEQUENCE, new SequenceStore.State(number, true));
    }
  }
}
