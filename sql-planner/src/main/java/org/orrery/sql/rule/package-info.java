/**
 * All rewrites from algebra to algebra, Calcite's and Orrery's own. {@code LogicalOptimizer} runs
 * them in their order. Every rule costs planning time, so each one here earns its place. Thread:
 * the planner's.
 */
@NullMarked
package org.orrery.sql.rule;

import org.jspecify.annotations.NullMarked;
