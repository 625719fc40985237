package org.orrery.sql.exec.fragment;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.storage.api.ScanRequest.ColumnRange;

/**
 * What differs between the runs of one {@link Fragment}.
 *
 * @param parameters the values of the plan's parameters, by number
 * @param ranges what the scan's bounds have come to
 * @param bytesMax the longest answer, and the memory for what is made of pieces; the node refuses
 *     work that needs more
 * @param isMeasured whether EXPLAIN ANALYZE asks
 */
public record FragmentRun(
    List<@Nullable Object> parameters,
    List<ColumnRange> ranges,
    long transactionMicros,
    long statementMicros,
    long bytesMax,
    boolean isMeasured) {}
