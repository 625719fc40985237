package org.orrery.sql.command.object;

import java.util.List;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.pgcatalog.UncallableFunctions;
import org.orrery.sql.pgcatalog.text.SqlNames;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;

/** A function that a definition names for the server to call; SQL may be unable to call it. */
record ServerCalledFunction(int oid, int resultOid, boolean isVolatile) {

  /** The function that has a name and exactly these arguments; {@code 42883} when there is none. */
  static ServerCalledFunction find(SessionAccess session, QualifiedName name, List<SqlType> types) {
    String schema = name.schema();
    Names.requireUsage(session, schema);
    int oid =
        schema == null || schema.equals("pg_catalog")
            ? UncallableFunctions.oid(name.name(), types.stream().map(SqlType::oid).toList())
            : 0;
    if (oid != 0) {
      return new ServerCalledFunction(
          oid, UncallableFunctions.resultType(oid), UncallableFunctions.isVolatile(oid));
    }
    for (FunctionDef each :
        SqlNames.functions(session.catalog(), session.searchPath(), schema, name.name())) {
      if (session.catalog().signature(each).equals(types)) {
        return new ServerCalledFunction(each.oid(), each.returnType().oid(), each.isVolatile());
      }
    }
    throw OrreryException.of(
        SqlState.UNDEFINED_FUNCTION,
        "function %s(%s) does not exist",
        name.display(),
        types.stream()
            .map(type -> SqlNames.type(session.catalog(), session.searchPath(), type))
            .collect(Collectors.joining(", ")));
  }
}
