package org.orrery.sql.rule;

import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.LimitRel;
import org.orrery.sql.algebra.PgOperator;

/**
 * Puts constants in the place of parameters in the LIMIT of a subquery, where the context knows
 * them. Such a count orders joins, and decides how a subquery runs. An OFFSET of 0 beside a LIMIT
 * is left out; other offsets change from page to page and stay parameters.
 */
final class GivenLimits {

  private GivenLimits() {}

  /** The limit of a statement's own rows, which needs no constants; null when it has none. */
  static @Nullable LimitRel outermost(RelNode statement) {
    return switch (statement) {
      case LimitRel limit -> limit;
      case LogicalProject project -> outermost(project.getInput());
      default -> null;
    };
  }

  /** A limit with what the context knows of its counts. */
  static LimitRel decided(LimitRel limit, PlanContext context) {
    RexNode fetch = limit.fetch();
    RexNode offset = limit.offset();
    if (fetch == null) {
      return limit;
    }
    return new LimitRel(
        limit.getInput(),
        offset == null || isZero(offset, context) ? null : offset,
        Switches.isOfParameters(fetch) ? context.decided(fetch) : fetch,
        limit.withTies());
  }

  private static boolean isZero(RexNode offset, PlanContext context) {
    if (!Switches.isOfParameters(offset)) {
      return Long.valueOf(0).equals(Folding.value(offset));
    }
    var type = context.types().of(BuiltinTypes.BOOL);
    var equals =
        new PgOperator(
            context.comparison("=", BuiltinTypes.INT8, BuiltinTypes.INT8), SqlKind.EQUALS, type);
    RexNode zero = Folding.constant(context.rexBuilder(), BuiltinTypes.INT8, 0L);
    return context
        .decided(context.rexBuilder().makeCall(type, equals, List.of(offset, zero)))
        .isAlwaysTrue();
  }
}
