/**
 * A workload derived from TPC-H: eight tables and 22 queries that join, group and sort. Rows and
 * query texts come from the library {@code io.trino.tpch}. The figures are not comparable with
 * published TPC-H results.
 */
@NullMarked
package org.orrery.bench.tpch;

import org.jspecify.annotations.NullMarked;
