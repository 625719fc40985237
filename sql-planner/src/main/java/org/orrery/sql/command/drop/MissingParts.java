package org.orrery.sql.command.drop;

import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectReference;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.session.PlanningAccess;
import org.orrery.sql.session.TypeFinder;

/**
 * Finds the missing schema, table or type in a name, for which DROP … IF EXISTS skips an object.
 */
public final class MissingParts {

  private final PlanningAccess session;

  public MissingParts(PlanningAccess session) {
    this.session = session;
  }

  /** The statement without such objects; the client is told of each. */
  public DdlStatement.Drop without(DdlStatement.Drop drop) {
    if (!drop.ifExists()) {
      return drop;
    }
    return new DdlStatement.Drop(
        drop.kind(),
        drop.objects().stream().filter(each -> !skips(drop.kind(), each)).toList(),
        drop.concurrently(),
        true,
        drop.cascade(),
        drop.position());
  }

  private boolean skips(ObjectKind kind, ObjectReference object) {
    QualifiedName table = object.table();
    return lacksSchema(object.name())
        || (table != null && lacksSchema(table))
        || (object.argumentTypes() != null
            && object.argumentTypes().stream()
                .anyMatch(kind == ObjectKind.OPERATOR ? this::lacks : this::lacksSchema));
  }

  /** Whether a type is missing, which the client is told. */
  public boolean lacks(TypeName type) {
    var name = new QualifiedName(type.names(), type.position());
    return lacksSchema(name)
        || (TypeFinder.find(session, name) == null
            && skipping("type", name.display() + "[]".repeat(type.arrayBounds().size())));
  }

  private boolean lacksSchema(@Nullable TypeName type) {
    return type != null
        && !type.percentType()
        && lacksSchema(new QualifiedName(type.names(), type.position()));
  }

  private boolean lacksSchema(QualifiedName name) {
    String schema = name.schema();
    return schema != null
        && name.parts().size() == 2
        && session.searchPath().schema(session.catalog(), schema) == null
        && skipping("schema", schema);
  }

  private boolean skipping(String noun, String name) {
    session.notice(Notice.notice(noun + " \"" + name + "\" does not exist, skipping"));
    return true;
  }
}
