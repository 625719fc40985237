package org.orrery.sql.bind;

import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.FunctionResolver;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.function.CalledFunction;
import org.orrery.sql.function.FunctionDef;

/** Finds functions that are named without a call, to be called with values as they are. */
public final class FunctionOfTypes {

  private FunctionOfTypes() {}

  /**
   * The function that takes values of these types unconverted.
   *
   * @throws OrreryException {@code 42883} when there is none, {@code 42725} when it is not clear,
   *     {@code 42804} when values would have to be converted
   */
  public static CalledFunction find(List<String> name, List<SqlType> types, Analysis analysis) {
    var call = new FunctionResolver.Call(name, types, Collections.nCopies(types.size(), ""), true);
    FunctionResolver.Match match;
    try {
      match = analysis.resolver.resolve(call, false, OrreryException.NO_POSITION);
    } catch (OrreryException e) {
      throw OrreryException.of(e.state(), "%s", e.message());
    }
    if (match == null || match.usesDefaults() || match.variadicFrom() >= 0) {
      throw OrreryException.of(
          SqlState.UNDEFINED_FUNCTION,
          "function %s does not exist",
          analysis.resolver.signature(call));
    }
    FunctionDef function = match.function();

    for (int i = 0; i < types.size(); i++) {
      SqlType declared = match.types().get(i);
      if (declared != BuiltinTypes.ANY
          && !Polymorphism.isPolymorphic(declared)
          && !analysis.coercion.isBinaryCoercible(types.get(i), declared)) {
        throw OrreryException.of(
            SqlState.DATATYPE_MISMATCH,
            "function %s(%s) requires run-time type coercion",
            function.name(),
            match.types().stream()
                .map(type -> TypeNames.format(type, -1))
                .collect(Collectors.joining(", ")));
      }
    }
    SqlType result =
        Polymorphism.resolveGeneric(
                analysis.coercion,
                types,
                match.types(),
                function.returnType(),
                OrreryException.NO_POSITION)
            .getLast();
    return new CalledFunction(function, result);
  }
}
