package org.orrery.sql.routine;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.OperatorEntry;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.function.OperatorDef;

/** Makes operators of what the catalog knows of them. */
final class UsersOperators {

  private final Map<Integer, SchemaEntry> schemas;
  private final IntFunction<@Nullable SqlType> types;
  private final FunctionRegistry functions;
  private final List<OperatorEntry> entries = new ArrayList<>();

  /**
   * None yet.
   *
   * @param schemas by OID
   * @param types by OID
   */
  UsersOperators(
      Map<Integer, SchemaEntry> schemas,
      IntFunction<@Nullable SqlType> types,
      FunctionRegistry functions) {
    this.schemas = schemas;
    this.types = types;
    this.functions = functions;
  }

  void add(OperatorEntry entry) {
    entries.add(entry);
  }

  List<OperatorDef> all() {
    var all = new ArrayList<OperatorDef>();
    for (OperatorEntry entry : entries) {
      SchemaEntry schema = schemas.get(entry.schemaOid());
      SqlType left = types.apply(entry.left());
      SqlType right = types.apply(entry.right());
      FunctionDef function =
          entry.function() == 0 ? OperatorDef.NO_FUNCTION : functions.function(entry.function());
      boolean isWhole = entry.left() == 0 || left != null;
      if (schema != null && right != null && function != null && isWhole) {
        all.add(
            new OperatorDef(
                entry.oid(),
                schema.name(),
                entry.name(),
                left,
                right,
                function,
                commutator(entry),
                negator(entry),
                new OperatorDef.Made(
                    entry.ownerOid(),
                    entry.restriction(),
                    entry.join(),
                    entry.canMerge(),
                    entry.canHash())));
      }
    }
    return all;
  }

  /** It is enough that one of two says that they belong together. */
  private int commutator(OperatorEntry entry) {
    for (OperatorEntry other : entries) {
      boolean isNamed =
          other.name().equals(entry.commutator()) || other.commutator().equals(entry.name());
      if (isNamed && other.left() == entry.right() && other.right() == entry.left()) {
        return other.oid();
      }
    }
    return builtIn(entry.commutator(), entry.right(), entry.left());
  }

  private int negator(OperatorEntry entry) {
    for (OperatorEntry other : entries) {
      boolean isNamed =
          other.name().equals(entry.negator()) || other.negator().equals(entry.name());
      if (isNamed && other.left() == entry.left() && other.right() == entry.right()) {
        return other.oid();
      }
    }
    return builtIn(entry.negator(), entry.left(), entry.right());
  }

  private int builtIn(String symbol, int leftOid, int rightOid) {
    for (OperatorDef other : functions.operators(symbol)) {
      SqlType left = other.left();
      if ((left == null ? 0 : left.oid()) == leftOid && other.right().oid() == rightOid) {
        return other.oid();
      }
    }
    return 0;
  }
}
