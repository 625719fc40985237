package org.orrery.sql.bind;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.SchemaEntry;
import org.orrery.sql.parser.ExpressionSql;
import org.orrery.sql.parser.ast.Expression;

/** Binds expressions that the catalog keeps as SQL text; their errors have no position. */
final class CatalogExpressions {

  private CatalogExpressions() {}

  /** A DEFAULT or a function's default argument. */
  static Bound bindDefault(Analysis analysis, String sql) {
    return ofCatalog(analysis, () -> bindDefault(analysis, ExpressionSql.parse(sql)));
  }

  /** Binds a default as it is written in a statement. */
  static Bound bindDefault(Analysis analysis, Expression expression) {
    return ExpressionBinder.plain(Scope.inside(analysis, null), Clause.DEFAULT).bind(expression);
  }

  /** A scope over the columns of a relation. */
  static Scope over(Analysis analysis, Relation relation) {
    var relations = new RelationBinder(analysis);
    RelNode scan = relations.scan(relation, false);
    RelDataType rowType = scan.getRowType();
    Scope scope = Scope.inside(analysis, null);
    var items = new ArrayList<Namespace.Item>();
    Namespace.Item item = relations.item(relation, scan, relation.name(), null, null);
    SchemaEntry schema = analysis.catalog.schema(relation.schemaOid());
    items.add(
        new Namespace.Item(
            item.name(),
            schema == null ? null : schema.name(),
            relation,
            item.columns().stream().map(Namespace.Column::withoutOrigin).toList(),
            true,
            true));
    scope.setItems(List.copyOf(items), rowType);
    return scope;
  }

  static Bound bind(Scope scope, Clause clause, String sql) {
    return ofCatalog(
        scope.analysis, () -> ExpressionBinder.plain(scope, clause).bind(ExpressionSql.parse(sql)));
  }

  /**
   * Binds text that the catalog keeps. Whatever is stored is bound here, so that names in it mean
   * the same whoever reads it.
   */
  static <T> T ofCatalog(Analysis analysis, Supplier<T> binding) {
    return analysis.ofCatalog(() -> OrreryException.withoutPosition(binding));
  }
}
