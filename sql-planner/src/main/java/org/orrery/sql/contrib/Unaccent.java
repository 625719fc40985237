package org.orrery.sql.contrib;

import static org.orrery.data.type.BuiltinTypes.REGDICTIONARY;
import static org.orrery.data.type.BuiltinTypes.TEXT;
import static org.orrery.sql.function.FunctionList.required;
import static org.orrery.sql.function.kernel.Kernels.longAt;
import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.List;
import org.orrery.sql.function.FunctionDef.Volatility;
import org.orrery.sql.function.FunctionList;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.search.Accents;
import org.orrery.sql.function.search.SearchDictionary;
import org.orrery.sql.function.search.SearchObjects;

/** The functions of {@code unaccent}. */
final class Unaccent {

  private Unaccent() {}

  static void declare(FunctionList list) {
    list.strict(
        "unaccent",
        List.of(required("", TEXT)),
        TEXT,
        Volatility.STABLE,
        Kernels.rewriting(Accents::remove));
    list.strict(
        "unaccent",
        List.of(required("", REGDICTIONARY), required("", TEXT)),
        TEXT,
        Volatility.STABLE,
        Kernels.toText(
            (context, a, row) -> {
              String text = textAt(a, 1, row);
              List<SearchDictionary.Term> terms =
                  SearchObjects.dictionary(context, longAt(a, 0, row)).lexize(text);
              String word = terms == null || terms.isEmpty() ? null : terms.getFirst().word();
              return word == null || word.isEmpty() ? text : word;
            }));
  }
}
