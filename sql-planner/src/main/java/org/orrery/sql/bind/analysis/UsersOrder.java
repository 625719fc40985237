package org.orrery.sql.bind.analysis;

import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.algebra.PgRelType;
import org.orrery.sql.catalog.OperatorClasses;
import org.orrery.sql.catalog.OperatorGroupEntry;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.OperatorDef;

/**
 * How a user's operator class compares values. Operators know only bytes, so the values are sorted
 * and grouped by keys, which {@link OrderLabels} hands out while the statement runs.
 *
 * @param comparison the function of a B-tree class, which gives an integer; or the equality of a
 *     hash class
 * @param hash the function of a hash class, which has no order; else null
 */
public record UsersOrder(FunctionDef comparison, @Nullable FunctionDef hash) {
  private static final int LESS = 1;
  private static final int GREATER = 5;

  /** The order of an operator, and whether the operator reverses it. */
  public record Directed(UsersOrder order, boolean isDescending) {}

  /** What a type's default class says; null when no user has made one that can answer. */
  public static @Nullable UsersOrder of(Analysis analysis, SqlType type, SqlKind comparison) {
    if (type.variety() != SqlType.Variety.BASE) {
      return null;
    }
    var sorting = OperatorClasses.madeDefault(analysis.catalog, "btree", type);
    if (sorting != null) {
      return sorted(analysis, sorting.familyOid(), type.oid());
    }
    var hashing =
        comparison == SqlKind.EQUALS
            ? OperatorClasses.madeDefault(analysis.catalog, "hash", type)
            : null;
    if (hashing == null) {
      return null;
    }
    FunctionDef equality = first(analysis, hashing.familyOid(), type.oid(), true);
    FunctionDef hash = first(analysis, hashing.familyOid(), type.oid(), false);
    return equality == null || hash == null ? null : new UsersOrder(equality, hash);
  }

  /** The order in which an operator is "less" or "greater"; null when no family says so. */
  public static @Nullable Directed of(Analysis analysis, OperatorDef operator) {
    if (!operator.isUsers() && List.of("*<", "*>").contains(operator.name())) {
      FunctionDef images = analysis.functions.functions("btrecordimagecmp").getFirst();
      return new Directed(new UsersOrder(images, null), operator.name().equals("*>"));
    }
    for (OperatorGroupEntry group : OperatorClasses.made(analysis.catalog)) {
      for (OperatorGroupEntry.Member member : group.members()) {
        boolean orders =
            group.method().equals("btree")
                && member.isOperator()
                && member.objectOid() == operator.oid()
                && member.leftOid() == member.rightOid()
                && (member.number() == LESS || member.number() == GREATER);
        UsersOrder order = orders ? sorted(analysis, group.familyOid(), member.leftOid()) : null;
        if (order != null) {
          return new Directed(order, member.number() == GREATER);
        }
      }
    }
    return null;
  }

  private static @Nullable UsersOrder sorted(Analysis analysis, int familyOid, int typeOid) {
    FunctionDef function = first(analysis, familyOid, typeOid, false);
    return function == null ? null : new UsersOrder(function, null);
  }

  /** The function of a family's operator 1 or support function 1 for a type. */
  private static @Nullable FunctionDef first(
      Analysis analysis, int familyOid, int typeOid, boolean isOperator) {
    var place = new OperatorGroupEntry.Member(0, isOperator, 1, typeOid, typeOid, 0, 0);
    OperatorGroupEntry.Member member = OperatorClasses.member(analysis.catalog, familyOid, place);
    if (member == null || !isOperator) {
      return member == null ? null : analysis.functions.function(member.objectOid());
    }
    OperatorDef operator = analysis.functions.operator(member.objectOid());
    return operator == null ? null : operator.function();
  }

  /** The key of a value. Keys of one execution are ordered and equal as their values are. */
  public RexNode key(Analysis analysis, RexNode value) {
    SqlType type = PgRelType.typeOf(value.getType());
    List<Expr> pair = List.of(new Expr.Input(0, type), new Expr.Input(1, type));
    var compared = new Expr.Call(comparison, pair, comparison.returnType());
    Expr hashed = hash == null ? null : new Expr.Call(hash, pair.subList(0, 1), hash.returnType());
    FunctionDef function =
        FunctionDef.internal(
            InternalFunction.ORDER_LABEL.oid(),
            "order_by_" + Integer.toUnsignedString(comparison.oid()),
            List.of(type),
            BuiltinTypes.BYTEA,
            true,
            FunctionDef.Volatility.STABLE,
            OrderLabels.kernel(List.of(comparison.oid(), type.oid()), type, compared, hashed));
    return analysis.call(function, BuiltinTypes.BYTEA, List.of(value));
  }
}
