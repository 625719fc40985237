package org.orrery.storage.api;

import java.util.List;

/**
 * Many splits by range, of which any two have the same range of time or none in common. Each is
 * made when it is asked for, so a scan that reads a few at one end does not pay for the others.
 */
public interface SuccessiveSplits extends List<Split> {
  /** About how many rows they have together, without a look at each. */
  long roughRows();
}
