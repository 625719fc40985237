/**
 * From bound algebra to a physical plan. {@code Planner} runs the rewrites of {@code sql.rule},
 * then lowers the result, on one thread:
 *
 * <ul>
 *   <li>{@code PlanLowering} and the other classes named {@code …Lowering} make the nodes of {@code
 *       sql.exec.plan}.
 *   <li>{@code SemiJoins} turns EXISTS and IN into joins.
 *   <li>{@code JoinOrder} orders joins by the figures of {@code plan.estimate}.
 *   <li>{@code ScanLowering} and {@code LookupLoops} choose ranges and indexes through {@code
 *       plan.bounds}.
 * </ul>
 *
 * <p>Read next: {@code docs/design/queries.md}.
 */
@NullMarked
package org.orrery.sql.plan;

import org.jspecify.annotations.NullMarked;
