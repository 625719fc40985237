/**
 * The machine that runs sessions. Statements see their session through {@code sql.session} only. A
 * session is used by one thread at a time, except where a method says otherwise.
 *
 * <ul>
 *   <li>Start at {@code SqlNode}, which opens a {@code SqlSession} for each client.
 *   <li>{@code StatementRouter} sends a statement to the planner, to {@code sql.command}, or to the
 *       classes here named {@code …Commands}.
 *   <li>Kept plans: {@code node.literal} turns literals into parameters; {@code Statements} and
 *       {@code NodePlans} remember the plans.
 *   <li>A driver's batch: {@code Bundles} finds its writes, and {@code WriteBundle} runs them.
 *   <li>The session as others see it: {@code RunningSession} for commands, {@code StatementContext}
 *       for functions, {@code RoutineStatements} for routines.
 *   <li>Monitoring: {@code ActivityReport}, {@code LoggedStatements}, {@code StatementMeter}.
 * </ul>
 */
@NullMarked
package org.orrery.sql.node;

import org.jspecify.annotations.NullMarked;
