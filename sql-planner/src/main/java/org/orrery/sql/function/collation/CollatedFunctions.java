package org.orrery.sql.function.collation;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.BytesVector;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.Oids;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.function.FunctionDef.Implementation;
import org.orrery.sql.function.ScalarKernel;
import org.orrery.sql.function.aggregate.Aggregates;
import org.orrery.sql.function.aggregate.ExtremeAccumulator;
import org.orrery.sql.function.collation.Collation.Letters;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.function.text.LikeMatcher;
import org.orrery.sql.function.text.RegexFunctions;
import org.orrery.sql.function.text.RegexKernel;

/**
 * The built-in functions whose results depend on the collation of their arguments. Each has a
 * variant under another name, so that no rule of the planner takes it for the plain function.
 */
public final class CollatedFunctions {

  private static final String VARIANT = "_collated_";

  private static final Set<String> SEARCHES =
      Set.of(
          "strpos",
          "position",
          "replace",
          "split_part",
          "string_to_array",
          "string_to_table",
          "starts_with");

  /** They compare the elements of arrays by their bytes. */
  private static final Set<String> OF_ELEMENTS =
      Set.of(
          "array_position",
          "array_positions",
          "array_remove",
          "array_replace",
          "arraycontains",
          "arraycontained",
          "arrayoverlap");

  /** How a function uses a collation, and how messages call that use. */
  private enum Use {
    KEY("string comparison"),
    HASH("string hashing"),
    COMPARISON("string comparison"),
    EXTREME("string comparison"),
    CHOICE("string comparison"),
    CASE(""),
    LIKE("LIKE"),
    ILIKE("ILIKE"),
    REGEX("regular expression"),
    SEARCH("string comparison"),
    ELEMENTS("string comparison");

    private final String noun;

    Use(String noun) {
      this.noun = noun;
    }
  }

  private CollatedFunctions() {}

  /** The error for COLLATE on a type that is not a text. */
  public static OrreryException notCollatable(SqlType type) {
    return OrreryException.of(
        SqlState.DATATYPE_MISMATCH,
        "collations are not supported by type %s",
        TypeNames.format(type, -1));
  }

  /** The error for something that needs a collation where implicit ones conflict. */
  public static OrreryException indeterminate(String purpose) {
    return OrreryException.of(
            SqlState.INDETERMINATE_COLLATION,
            "could not determine which collation to use for %s",
            purpose)
        .withHint("Use the COLLATE clause to set the collation explicitly.");
  }

  private static @Nullable Use useOf(FunctionDef function) {
    String name = function.name();
    if (function.argumentTypes().contains(BuiltinTypes.CITEXT) && Oids.isBuiltIn(function.oid())) {
      return switch (name) {
        case "citext_cmp" -> Use.COMPARISON;
        case "citext_larger", "citext_smaller" -> Use.CHOICE;
        case "min", "max" -> Use.EXTREME;
        default -> null;
      };
    }
    if (!function.schema().equals("pg_catalog") || name.contains(VARIANT)) {
      return null;
    }
    if (name.contains("regex")
        || function.implementation() instanceof Implementation.Scalar(RegexKernel _)) {
      return Use.REGEX;
    }
    if (name.endsWith("like")) {
      return name.endsWith("iclike") || name.endsWith("icnlike") ? Use.ILIKE : Use.LIKE;
    }
    return switch (name) {
      case "pg_orrery_sort_key" -> Use.KEY;
      case "bttextcmp", "bpcharcmp", "btnamecmp", "btarraycmp" -> Use.COMPARISON;
      case "text_larger",
          "text_smaller",
          "bpchar_larger",
          "bpchar_smaller",
          "array_larger",
          "array_smaller" ->
          Use.CHOICE;

      case "min", "max" -> Use.EXTREME;
      case "hashtext", "hashtextextended", "hashbpchar", "hashbpcharextended" -> Use.HASH;
      case "lower", "upper", "initcap" -> Use.CASE;
      default ->
          SEARCHES.contains(name) ? Use.SEARCH : OF_ELEMENTS.contains(name) ? Use.ELEMENTS : null;
    };
  }

  /**
   * A function for arguments of a collation; the function itself where that changes nothing.
   *
   * @param collation null when the arguments' collations conflict
   * @param oid tells the collation from others
   */
  public static FunctionDef under(FunctionDef function, @Nullable Collation collation, int oid) {
    Use use = useOf(function);
    Implementation variant =
        use == null
            ? ofRoutine(function, oid)
            : collation == null
                ? withoutCollation(function, use)
                : variant(function, use, collation);
    return variant == null ? function : function.variant(function.name() + VARIANT + oid, variant);
  }

  private static @Nullable Implementation ofRoutine(FunctionDef function, int oid) {
    if (oid == 0 || function.name().endsWith(VARIANT + oid)) {
      return null;
    }
    return switch (function.implementation()) {
      case Implementation.Scalar(InheritsCollation routine) -> routine.under(oid);
      case Implementation.SetReturning(InheritsCollation routine) -> routine.under(oid);
      case Implementation.Aggregate(InheritsCollation routine) -> routine.under(oid);
      default -> null;
    };
  }

  /** Whether an aggregate is a built-in one of a name, under the collation of some sort keys. */
  public static boolean isUnderCollationOf(FunctionDef keys, FunctionDef aggregate, String name) {
    String prefix = SortKeys.FUNCTION.name() + VARIANT;
    return keys.name().startsWith(prefix)
        && SortKeys.collationOf(keys) != null
        && Oids.isBuiltIn(aggregate.oid())
        && aggregate.name().equals(name + VARIANT + keys.name().substring(prefix.length()));
  }

  /** An aggregate that takes one of the rows with equal keys; see {@link DistinctByKeys}. */
  public static FunctionDef distinctByKeys(FunctionDef function) {
    var plain = (Implementation.Aggregate) function.implementation();
    return function.variant(
        function.name() + VARIANT + "distinct",
        new Implementation.Aggregate(new DistinctByKeys(plain.function())));
  }

  /** An aggregate for the value that stands for a group of equal ones: the first. */
  public static FunctionDef first(FunctionDef max) {
    return max.variant(
        "first_of_equal",
        new Implementation.Aggregate(Aggregates.ofOrder(true, _ -> (_, _, _, _) -> 0)));
  }

  private static @Nullable Implementation withoutCollation(FunctionDef function, Use use) {
    String purpose = use == Use.CASE ? function.name() + "() function" : use.noun;
    return use == Use.LIKE ? null : failing(function, () -> indeterminate(purpose));
  }

  private static @Nullable Implementation variant(
      FunctionDef function, Use use, Collation collation) {
    if (!collation.isDeterministic()
        && use == Use.ELEMENTS
        && function.implementation() instanceof Implementation.Scalar(var plain)) {
      return new Implementation.Scalar(new CollatedElements(plain, collation, List.of()));
    }
    if (!collation.isDeterministic() && use.compareTo(Use.LIKE) >= 0) {
      String purpose =
          switch (use) {
            case SEARCH -> "substring searches";

            case REGEX -> "regular expressions";
            default -> use.noun;
          };
      return failing(
          function,
          () ->
              OrreryException.notSupported(
                  "nondeterministic collations are not supported for %s", purpose));
    }
    boolean isAscii = collation.letters() == Letters.ASCII;
    if (use.compareTo(Use.CASE) < 0
        ? collation.isBytewise()
        : collation.letters() == Letters.UNICODE) {
      return null;
    }
    return switch (use) {
      case KEY -> new Implementation.Scalar(new SortKeys.Kernel(collation, BuiltinTypes.TEXT));
      case COMPARISON ->
          new Implementation.Scalar(
              Kernels.typed((types, _) -> comparison(collation, types.getFirst())));
      case HASH -> collation.isDeterministic() ? null : hash(function, collation);
      case CHOICE ->
          new Implementation.Scalar(
              Kernels.typed(
                  (_, type) -> choice(function.name().endsWith("larger"), collation, type)));
      case EXTREME -> extreme(function.name().equals("max"), collation);
      case CASE -> new Implementation.Scalar(new CaseChange(function.name(), collation));
      case ILIKE ->
          new Implementation.Scalar(ignoringCase(function.name().endsWith("iclike"), collation));
      case REGEX -> isAscii ? RegexFunctions.inAscii(function.implementation()) : null;
      case LIKE, SEARCH, ELEMENTS -> null;
    };
  }

  /** As in PostgreSQL, the error comes with the first row. */
  private static Implementation failing(FunctionDef function, Supplier<OrreryException> error) {
    return switch (function.implementation()) {
      case Implementation.SetReturning _ ->
          new Implementation.SetReturning(
              (_, _, _) -> {
                throw error.get();
              });
      case Implementation.Aggregate _ ->
          new Implementation.Aggregate(
              Aggregates.ofOrder(
                  true,
                  _ ->
                      (_, _, _, _) -> {
                        throw error.get();
                      }));
      default ->
          new Implementation.Scalar(
              Kernels.rows(
                  (_, _, _, _) -> {
                    throw error.get();
                  }));
    };
  }

  private static int compare(SortKeys keys, Vector a, int rowA, Vector b, int rowB) {
    return Integer.signum(keys.compare((BytesVector) a, rowA, (BytesVector) b, rowB));
  }

  private static ScalarKernel comparison(Collation collation, SqlType type) {
    return (context, arguments, selection, count, result) -> {
      var keys = new SortKeys(collation, type);
      Kernels.toLong((_, a, row) -> compare(keys, a[0], row, a[1], row))
          .evaluate(context, arguments, selection, count, result);
    };
  }

  /** Texts that are equal have one hash: that of their sort key. */
  private static Implementation hash(FunctionDef function, Collation collation) {
    var plain = (Implementation.Scalar) function.implementation();
    ScalarKernel keys = new SortKeys.Kernel(collation, function.argumentTypes().getFirst());
    return new Implementation.Scalar(
        (context, arguments, selection, count, result) -> {
          Vector[] hashed = arguments.clone();
          hashed[0] = new BytesVector(result.capacity());
          keys.evaluate(context, arguments, selection, count, hashed[0]);
          plain.kernel().evaluate(context, hashed, selection, count, result);
        });
  }

  /** The larger or smaller of two values; the second of equal ones. */
  private static ScalarKernel choice(boolean isLarger, Collation collation, SqlType type) {
    return (context, arguments, selection, count, result) -> {
      var keys = new SortKeys(collation, type);
      Kernels.rows(
              (_, a, row, to) -> {
                boolean isFirst = compare(keys, a[0], row, a[1], row) == (isLarger ? 1 : -1);
                to.copyFrom(a[isFirst ? 0 : 1], row, row);
              })
          .evaluate(context, arguments, selection, count, result);
    };
  }

  /** Among equal values the last one is the result, as in PostgreSQL. */
  private static Implementation extreme(boolean isMax, Collation collation) {
    return new Implementation.Aggregate(
        Aggregates.ofOrder(
            isMax,
            type -> {
              var keys = new SortKeys(collation, type);
              return ExtremeAccumulator.RowOrder.preferringLast(
                  isMax, (a, rowA, b, rowB) -> compare(keys, a, rowA, b, rowB));
            }));
  }

  private static ScalarKernel ignoringCase(boolean expected, Collation collation) {
    ScalarKernel lower = new CaseChange("lower", collation);
    ScalarKernel like = LikeMatcher.kernel(expected);
    return (context, arguments, selection, count, result) -> {
      Vector[] lowered = {new BytesVector(result.capacity()), new BytesVector(result.capacity())};
      for (int i = 0; i < lowered.length; i++) {
        lower.evaluate(context, new Vector[] {arguments[i]}, selection, count, lowered[i]);
      }
      like.evaluate(context, lowered, selection, count, result);
    };
  }

  /** A record, so that an index on such a call and a query's call are equal. */
  private record CaseChange(String function, Collation collation) implements ScalarKernel.ByRow {

    @Override
    public void evaluate(EvaluationContext context, Vector[] arguments, int row, Vector result) {
      String text = Kernels.textAt(arguments, 0, row);
      ((BytesVector) result)
          .setString(
              row,
              collation.letters() == Letters.ASCII
                  ? inAscii(text)
                  : collation.changeCase(function, text));
    }

    private String inAscii(String text) {
      char[] characters = text.toCharArray();
      boolean isInWord = false;
      for (int i = 0; i < characters.length; i++) {
        char c = characters[i];
        if (c < 0x80) {
          boolean isUpper = function.equals("upper") || (function.equals("initcap") && !isInWord);
          characters[i] = isUpper ? Character.toUpperCase(c) : Character.toLowerCase(c);
        }
        isInWord = c < 0x80 && Character.isLetterOrDigit(c);
      }
      return new String(characters);
    }
  }
}
