package org.orrery.sql.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.orrery.sql.catalog.Resources;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.Evaluation;
import org.orrery.sql.function.FunctionContribution;
import org.orrery.sql.function.OperatorDef;
import org.orrery.sql.function.ScalarKernel;

class BuiltinFunctionsTest {

  private static final ScalarKernel NOTHING = (_, _, _, _, _) -> {};

  @Test
  void operatorsAndCastsCarryPostgresqlsOids() {
    OperatorDef equal = Objects.requireNonNull(Evaluation.REGISTRY.operator(96));
    CastDef cast =
        Objects.requireNonNull(
            Evaluation.REGISTRY.cast(Evaluation.type("int8"), Evaluation.type("int4")));

    assertThat(equal.name()).isEqualTo("=");
    assertThat(equal.function().oid()).isEqualTo(65);
    assertThat(cast.context()).isEqualTo(CastDef.Context.ASSIGNMENT);
  }

  @Test
  void noFunctionHasTheOidOfAnotherThatOnlyTheCatalogsName() {
    var names = new HashMap<Integer, String>();
    BuiltinFunctions.create().allFunctions().forEach(each -> names.put(each.oid(), each.name()));

    for (String[] row : Resources.rows("internal_proc.tsv")) {
      assertThat(names.put(Integer.valueOf(row[0]), row[1])).as(row[0]).isIn(null, row[1]);
    }
  }

  @Test
  void aContributionBindsARowOfPgProc() {
    var registry =
        BuiltinFunctions.with(
            List.of(FunctionContribution.scalar("format_type(oid,int4)", NOTHING)));

    assertThat(registry.functions("format_type"))
        .singleElement()
        .satisfies(function -> assertThat(function.oid()).isEqualTo(1081));
    assertThat(Evaluation.REGISTRY.functions("format_type")).isEmpty();
  }

  @Test
  void aContributionToAnUnknownRowIsRefused() {
    assertThatThrownBy(
            () -> BuiltinFunctions.with(List.of(FunctionContribution.scalar("nothing()", NOTHING))))
        .hasMessageContaining("nothing()");
  }
}
