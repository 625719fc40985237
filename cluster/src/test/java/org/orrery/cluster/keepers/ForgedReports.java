package org.orrery.cluster.keepers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.orrery.cluster.keepers.KeeperMessages.Finding;
import org.orrery.cluster.keepers.KeeperMessages.Report;

/** Takes the confirmation away, for tests that show what it is needed for. */
public final class ForgedReports {

  private ForgedReports() {}

  /** A node's report in which another node's confirmations stand in for its own. */
  public static byte[] withWordOf(byte[] own, byte[] other) {
    Report report = decode(own);
    List<Finding> findings = new ArrayList<>(report.findings());
    List<Finding> borrowed = decode(other).findings();
    for (int each = 0; each < findings.size(); each++) {
      if (findings.get(each).version() == 0 && borrowed.get(each).version() != 0) {
        findings.set(each, borrowed.get(each));
      }
    }
    return new Report(report.horizonIndex(), report.fetchedBytes(), findings).encode();
  }

  private static Report decode(byte[] bytes) {
    try {
      return Report.await(CompletableFuture.completedFuture(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
