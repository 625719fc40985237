/** Statements about one row and TPC-B-like transactions, sent by PostgreSQL's {@code pgbench}. */
@NullMarked
package org.orrery.bench.pgbench;

import org.jspecify.annotations.NullMarked;
