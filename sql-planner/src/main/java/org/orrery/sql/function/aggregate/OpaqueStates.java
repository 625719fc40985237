package org.orrery.sql.function.aggregate;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.Bindings;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;

/**
 * The functions of built-in aggregates whose state has the type {@code internal}. A user's
 * aggregate that names such a pair runs the built-in aggregate.
 */
public final class OpaqueStates {
  /** A built-in aggregate by the two functions of its opaque state, which no statement can call. */
  private record Opaque(String transition, String finisher, String aggregate) {}

  private static final String ORDERED = "ordered_set_transition(internal,any)";

  private static final List<Opaque> OPAQUE = Stream.concat(moments(), others().stream()).toList();

  /** They serve parallel plans, which users' aggregates never have. */
  private static final List<String> OF_PARTS =
      Stream.of("numeric", "numeric_avg", "numeric_poly", "int8_avg")
          .flatMap(
              state ->
                  Stream.of(
                      state + "_combine(internal,internal)",
                      state + "_serialize(internal)",
                      state + "_deserialize(bytea,internal)"))
          .toList();

  /** They take rows out of a moving state; the built-in aggregate has its own way. */
  private static final List<String> INVERSES =
      List.of(
          "numeric_accum_inv(internal,numeric)",
          "int2_accum_inv(internal,int2)",
          "int4_accum_inv(internal,int4)",
          "int8_accum_inv(internal,int8)",
          "int8_avg_accum_inv(internal,int8)",
          "bool_accum_inv(internal,bool)");

  private static final List<String> RANKS =
      List.of("rank", "dense_rank", "percent_rank", "cume_dist");

  private OpaqueStates() {}

  /** A state with squares serves sums and averages too. */
  private static Stream<Opaque> moments() {
    return Stream.of("sum", "avg", "var_pop", "var_samp", "stddev_pop", "stddev_samp")
        .flatMap(
            name ->
                Stream.of(
                    new Opaque(
                        "numeric_accum(internal,numeric)", "numeric_" + name + "(internal)", name),
                    new Opaque("int8_accum(internal,int8)", "numeric_" + name + "(internal)", name),
                    new Opaque(
                        "int4_accum(internal,int4)", "numeric_poly_" + name + "(internal)", name),
                    new Opaque(
                        "int2_accum(internal,int2)", "numeric_poly_" + name + "(internal)", name)))
        // The built-in sum of small integers is no numeric.
        .filter(each -> !each.finisher().startsWith("numeric_poly_sum"));
  }

  private static List<Opaque> others() {
    return List.of(
        new Opaque("numeric_avg_accum(internal,numeric)", "numeric_avg(internal)", "avg"),
        new Opaque("numeric_avg_accum(internal,numeric)", "numeric_sum(internal)", "sum"),
        new Opaque(
            "bytea_string_agg_transfn(internal,bytea,bytea)",
            "bytea_string_agg_finalfn(internal)",
            "string_agg"),
        new Opaque(
            "json_object_agg_transfn(internal,any,any)",
            "json_object_agg_finalfn(internal)",
            "json_object_agg"),
        new Opaque(
            "jsonb_object_agg_transfn(internal,any,any)",
            "jsonb_object_agg_finalfn(internal)",
            "jsonb_object_agg"),
        new Opaque("int8_avg_accum(internal,int8)", "numeric_poly_avg(internal)", "avg"),
        new Opaque("int8_avg_accum(internal,int8)", "numeric_poly_sum(internal)", "sum"),
        new Opaque(
            "array_agg_transfn(internal,anynonarray)",
            "array_agg_finalfn(internal,anynonarray)",
            "array_agg"),
        new Opaque(
            "array_agg_array_transfn(internal,anyarray)",
            "array_agg_array_finalfn(internal,anyarray)",
            "array_agg"),
        new Opaque(
            "string_agg_transfn(internal,text,text)", "string_agg_finalfn(internal)", "string_agg"),
        new Opaque(
            "json_agg_transfn(internal,anyelement)", "json_agg_finalfn(internal)", "json_agg"),
        new Opaque(
            "jsonb_agg_transfn(internal,anyelement)", "jsonb_agg_finalfn(internal)", "jsonb_agg"),
        new Opaque("bool_accum(internal,bool)", "bool_alltrue(internal)", "bool_and"),
        new Opaque("bool_accum(internal,bool)", "bool_anytrue(internal)", "bool_or"),
        new Opaque(
            "range_agg_transfn(internal,anyrange)",
            "range_agg_finalfn(internal,anyrange)",
            "range_agg"),
        new Opaque(
            "multirange_agg_transfn(internal,anymultirange)",
            "multirange_agg_finalfn(internal,anymultirange)",
            "range_agg"),
        new Opaque(ORDERED, "percentile_disc_final(internal,float8,anyelement)", "percentile_disc"),
        new Opaque(
            ORDERED, "percentile_disc_multi_final(internal,_float8,anyelement)", "percentile_disc"),
        new Opaque(ORDERED, "percentile_cont_float8_final(internal,float8)", "percentile_cont"),
        new Opaque(ORDERED, "percentile_cont_interval_final(internal,float8)", "percentile_cont"),
        new Opaque(
            ORDERED, "percentile_cont_float8_multi_final(internal,_float8)", "percentile_cont"),
        new Opaque(
            ORDERED, "percentile_cont_interval_multi_final(internal,_float8)", "percentile_cont"),
        new Opaque(ORDERED, "mode_final(internal,anyelement)", "mode"));
  }

  /** The name of the built-in aggregate that two functions make up; null for none. */
  public static @Nullable String aggregate(FunctionDef transition, FunctionDef finisher) {
    for (Opaque each : OPAQUE) {
      if (each.transition().startsWith(transition.name() + "(")
          && each.finisher().startsWith(finisher.name() + "(")
          && transition.implementation() instanceof Implementation.Planned
          && finisher.implementation() instanceof Implementation.Planned) {
        return each.aggregate();
      }
    }
    return null;
  }

  /** Whether a function is PostgreSQL's own for taking rows out of an opaque state. */
  public static boolean isInverse(FunctionDef function) {
    return function.implementation() instanceof Implementation.Planned
        && INVERSES.stream().anyMatch(each -> each.startsWith(function.name() + "("));
  }

  /** The name of the built-in hypothetical-set aggregate with a final function; null for none. */
  public static @Nullable String rank(FunctionDef finisher) {
    return RANKS.stream()
        .filter(
            each ->
                finisher.name().equals(each + "_final")
                    && finisher.implementation() instanceof Implementation.Planned)
        .findFirst()
        .orElse(null);
  }

  static void bind(Bindings to) {
    var opaque = new Implementation.Planned("cannot accept a value of type internal");
    Stream.concat(
            OPAQUE.stream().flatMap(each -> Stream.of(each.transition(), each.finisher())),
            OF_PARTS.stream())
        .distinct()
        .forEach(signature -> to.bind(signature, opaque));
    INVERSES.forEach(signature -> to.bind(signature, opaque));
    to.bind("ordered_set_transition_multi(internal,any)", opaque);
    RANKS.forEach(each -> to.bind(each + "_final(internal,any)", opaque));
  }
}
