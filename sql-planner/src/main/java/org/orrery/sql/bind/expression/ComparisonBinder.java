package org.orrery.sql.bind.expression;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.data.PhysicalKind;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.algebra.Folding;
import org.orrery.sql.algebra.HashKeys;
import org.orrery.sql.algebra.PgForm;
import org.orrery.sql.algebra.Reevaluation;
import org.orrery.sql.bind.analysis.Analysis;
import org.orrery.sql.bind.analysis.Bound;
import org.orrery.sql.bind.analysis.Composites;
import org.orrery.sql.bind.analysis.HeldValues;
import org.orrery.sql.bind.analysis.OperatorResolver;
import org.orrery.sql.bind.analysis.ParameterTypes;
import org.orrery.sql.bind.analysis.Placeholder;
import org.orrery.sql.bind.analysis.Polymorphism;
import org.orrery.sql.bind.analysis.RecordKeys;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.analysis.UnionTypes;
import org.orrery.sql.bind.analysis.Volatility;
import org.orrery.sql.function.CastDef;
import org.orrery.sql.function.FunctionDef;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.OperatorName;

/** IS, IN, BETWEEN, LIKE, ANY and ALL over arrays, and comparisons of rows. */
final class ComparisonBinder {

  private static final OperatorName EQUAL = OperatorName.of("=");

  private final ExpressionBinder binder;
  private final Analysis analysis;

  ComparisonBinder(ExpressionBinder binder) {
    this.binder = binder;
    this.analysis = binder.analysis;
  }

  private RexNode not(RexNode condition) {
    return analysis.logic(SqlStdOperatorTable.NOT, List.of(condition));
  }

  private RexNode all(List<RexNode> conditions) {
    return conditions.size() == 1
        ? conditions.getFirst()
        : analysis.logic(SqlStdOperatorTable.AND, conditions);
  }

  private RexNode any(List<RexNode> conditions) {
    return conditions.size() == 1
        ? conditions.getFirst()
        : analysis.logic(SqlStdOperatorTable.OR, conditions);
  }

  /** IS [NOT] NULL; of a row, that all its fields are. */
  Bound nullTest(Expression.NullTest test) {
    Bound operand = binder.bind(test.operand());
    if (operand instanceof Bound.Parameter parameter) {
      throw ParameterTypes.undetermined(parameter).at(OrreryException.NO_POSITION);
    }
    SqlOperator operator =
        test.negated() ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL;
    int position = ExpressionBinder.leftmost(test.position(), operand);
    var tests = new ArrayList<RexNode>();
    RexNode rex = analysis.coercion.value(operand).rex();
    SqlType type = operand.type().base();
    if (rex instanceof RexCall call
        && call.getOperator() instanceof PgForm form
        && form.form() instanceof PgForm.RowOf) {
      call.getOperands().forEach(field -> tests.add(isNull(operator, field)));
      RexNode ofWhole = Composites.nullTest(analysis, rex, test.negated());
      tests.forEach(each -> analysis.rowTests.put(each, (RexCall) ofWhole));
    } else if (type == BuiltinTypes.RECORD || type.variety() == SqlType.Variety.COMPOSITE) {
      tests.add(Composites.nullTest(analysis, rex, test.negated()));
    } else {
      tests.add(isNull(operator, rex));
    }
    return ExpressionBinder.bool(tests.isEmpty() ? analysis.bool(true) : all(tests), position);
  }

  private RexNode isNull(SqlOperator operator, RexNode operand) {
    return analysis.rex.makeCall(operator, operand);
  }

  Bound booleanTest(Expression.BooleanTest test) {
    String words =
        (test.negated() ? "IS NOT " : "IS ")
            + switch (test.value()) {
              case TRUE -> "TRUE";
              case FALSE -> "FALSE";
              case UNKNOWN -> "UNKNOWN";
            };
    Bound operand = binder.bind(test.operand());
    RexNode condition = analysis.coercion.condition(operand, words);
    SqlOperator operator =
        switch (test.value()) {
          case TRUE ->
              test.negated() ? SqlStdOperatorTable.IS_NOT_TRUE : SqlStdOperatorTable.IS_TRUE;
          case FALSE ->
              test.negated() ? SqlStdOperatorTable.IS_NOT_FALSE : SqlStdOperatorTable.IS_FALSE;
          case UNKNOWN ->
              test.negated() ? SqlStdOperatorTable.IS_NOT_NULL : SqlStdOperatorTable.IS_NULL;
        };
    return ExpressionBinder.bool(
        analysis.rex.makeCall(operator, condition),
        ExpressionBinder.leftmost(test.position(), operand));
  }

  Bound distinctTest(Expression.DistinctTest test) {
    Bound left = binder.bind(test.left());
    Bound right = binder.bind(test.right());
    int position = ExpressionBinder.leftmost(test.position(), left);
    Bound.Row leftRow = fields(left);
    Bound.Row rightRow = fields(right);
    if (leftRow != null && rightRow != null) {
      checkSameSize(leftRow, rightRow, test.position());
      var fields = new ArrayList<RexNode>();
      for (int i = 0; i < leftRow.fields().size(); i++) {
        Bound leftField = leftRow.fields().get(i);
        Bound rightField = rightRow.fields().get(i);
        fields.add(distinct(leftField, rightField, test.negated(), test.position()));
      }
      return ExpressionBinder.bool(test.negated() ? all(fields) : any(fields), position);
    }
    return ExpressionBinder.bool(distinct(left, right, test.negated(), test.position()), position);
  }

  /** A row whose fields are known apart, or null. */
  private static Bound.@Nullable Row fields(Bound bound) {
    return switch (bound) {
      case Bound.Row row -> row;
      case Bound.Composite(var _, var fields, int position) ->
          new Bound.Row(List.copyOf(fields), position);
      default -> null;
    };
  }

  private RexNode distinct(Bound left, Bound right, boolean negated, int position) {
    SqlOperator test = negated ? SqlStdOperatorTable.IS_NULL : SqlStdOperatorTable.IS_NOT_NULL;
    if (isNullLiteral(right) && !(left instanceof Bound.Parameter)) {
      return isNull(test, analysis.coercion.value(left).rex());
    }
    if (isNullLiteral(left) && !(right instanceof Bound.Parameter)) {
      return isNull(test, analysis.coercion.value(right).rex());
    }
    OperatorResolver.Match match = binder.operators.select(EQUAL, left, right, position);
    return analysis.form(
        new PgForm.IsDistinct(match.operator().function(), negated),
        BuiltinTypes.BOOL,
        binder.operators.operands(match, left, right));
  }

  private static boolean isNullLiteral(Bound bound) {
    return bound instanceof Bound.Literal(String text, int _) && text == null;
  }

  Bound between(Expression.Between between) {
    var held = new HeldValues(analysis);
    Bound given = binder.bind(between.operand());
    Bound operand =
        given instanceof Bound.Value known && HeldValues.isLarge(known.rex())
            ? held.hold(given)
            : given;
    Function<String, RexNode> low = limit(between, operand, 0);
    Function<String, RexNode> high = limit(between, operand, 1);
    RexNode rex = range(low, high, between.negated());
    if (between.symmetric()) {
      RexNode swapped = range(high, low, between.negated());
      rex = between.negated() ? all(List.of(rex, swapped)) : any(List.of(rex, swapped));
    }
    return ExpressionBinder.bool(
        held.around(rex), ExpressionBinder.leftmost(between.position(), operand));
  }

  /** Compares the operand of BETWEEN with one of its limits, by an operator's symbol. */
  private Function<String, RexNode> limit(Expression.Between between, Bound operand, int index) {
    Expression limit = index == 0 ? between.low() : between.high();
    int position = between.position();
    if (operand instanceof Bound.Row row && limit instanceof Expression.ScalarSubquery subquery) {
      return symbol ->
          binder.subqueries().comparedWithLimit(OperatorName.of(symbol), row, subquery, position);
    }
    Bound value = binder.bind(limit);
    return symbol ->
        noted(compare(symbol, operand, value, position), between, between.operand(), index);
  }

  /** One comparison of BETWEEN or IN. A string before them may have another type in each. */
  private RexNode noted(RexNode test, Expression written, Expression operand, int index) {
    if (analysis.storedNames != null) {
      analysis.storedNames.types.noteCompared(written, operand, index);
    }
    return test;
  }

  private RexNode range(
      Function<String, RexNode> low, Function<String, RexNode> high, boolean negated) {
    RexNode first = low.apply(negated ? "<" : ">=");
    RexNode second = high.apply(negated ? ">" : "<=");
    return negated ? any(List.of(first, second)) : all(List.of(first, second));
  }

  private RexNode compare(String symbol, Bound left, Bound right, int position) {
    if (left instanceof Bound.Row leftRow && right instanceof Bound.Row rightRow) {
      return rows(OperatorName.of(symbol), leftRow, rightRow, position).rex();
    }
    return compareValues(OperatorName.of(symbol), left, right, position);
  }

  /** Compares two values; rows among them as records, in which NULLs are equal. */
  RexNode compareValues(OperatorName operator, Bound left, Bound right, int position) {
    Bound operand = analysis.parameters.again(left);
    return analysis.coercion.condition(
        binder.operators.call(operator, operand, right, position), operator.symbol());
  }

  /** {@code a IN (…)}: one test for several constants, else a chain of comparisons. */
  Bound inList(Expression.InList in) {
    Bound operand = binder.bind(in.operand());
    int position = ExpressionBinder.leftmost(in.position(), operand);
    RexNode ofArray = inLiterals(operand, in);
    if (ofArray != null) {
      return ExpressionBinder.bool(in.negated() ? not(ofArray) : ofArray, position);
    }
    List<Bound> values = binder.bindAll(in.values());
    boolean hasRows = RecordKeys.holdsRows(operand.type());
    if (hasRows && values.size() > 1 && !Composites.isAnonymous(operand.type())) {
      // Beside = alone, a literal would be read as an anonymous record.
      values =
          values.stream()
              .map(
                  each ->
                      each.isUnknown()
                          ? analysis.coercion.convertOrFail(
                              each, operand.type(), -1, CastDef.Context.IMPLICIT, each.position())
                          : each)
              .toList();
    }
    RexNode together =
        hasRows || values.size() < 2
            ? null
            : inConstants(operand, values, in.negated(), in.position());
    if (together != null) {
      return ExpressionBinder.bool(together, position);
    }
    var held = new HeldValues(analysis);
    Bound compared =
        values.size() > 1 && operand instanceof Bound.Value known && needsHolding(known)
            ? held.hold(operand)
            : operand;
    var tests = new ArrayList<RexNode>();
    for (Bound value : hasRows ? values : alike(operand, values)) {
      RexNode test = compare(in.negated() ? "<>" : "=", compared, value, in.position());
      tests.add(noted(test, in, in.operand(), tests.size()));
    }
    return ExpressionBinder.bool(held.around(in.negated() ? all(tests) : any(tests)), position);
  }

  /**
   * The values of a list. If several read no row, these get the type that they have in common with
   * the operand: {@code real IN (0.1, $1)} compares reals, though {@code real = 0.1} does not.
   */
  private List<Bound> alike(Bound operand, List<Bound> values) {
    var all = new ArrayList<>(List.of(operand));
    values.stream().filter(ComparisonBinder::readsNoRow).forEach(all::add);
    SqlType type = all.size() > 2 ? commonType(all) : null;
    if (type == null || type == BuiltinTypes.RECORD || type.isArray()) {
      return values;
    }
    return values.stream()
        .map(
            each ->
                readsNoRow(each) && !(type.isInteger() && each.type().isInteger())
                    ? analysis.coercion.convertOrFail(
                        analysis.parameters.again(each),
                        type,
                        -1,
                        CastDef.Context.IMPLICIT,
                        each.position())
                    : each)
        .toList();
  }

  private static boolean readsNoRow(Bound value) {
    return value.isUnknown()
        || (value instanceof Bound.Value known
            && !RexUtil.containsInputRef(known.rex())
            && Placeholder.findIn(known.rex(), true) == null
            && RexUtil.SubQueryFinder.find(known.rex()) == null);
  }

  /** A long list of plain literals as {@code = ANY} of one constant; null for other lists. */
  private @Nullable RexNode inLiterals(Bound operand, Expression.InList in) {
    SqlType type = operand instanceof Bound.Value ? LiteralLists.typeBeside(operand.type()) : null;
    RexNode array = type == null ? null : LiteralLists.array(analysis, type, in.values());
    if (type == null || array == null) {
      return null;
    }
    OperatorResolver.Match match = binder.operators.resolve(EQUAL, type, type, in.position());
    return analysis.form(
        new PgForm.Quantified(match.operator().function(), false),
        BuiltinTypes.BOOL,
        List.of(analysis.coercion.implicit(operand, type), array));
  }

  /** The test against values of one type that read no row; null for other lists. */
  private @Nullable RexNode inConstants(
      Bound operand, List<Bound> written, boolean negated, int position) {
    var all = new ArrayList<Bound>();
    all.add(operand);
    all.addAll(written);
    SqlType type = commonType(all);
    if (type == null || type == BuiltinTypes.RECORD || HashKeys.isGeometric(type)) {
      return null;
    }
    if (type == BuiltinTypes.CIDR && !Each.all(written, ComparisonBinder::readsNoRow)) {
      // A single literal beside columns is an inet.
      return null;
    }
    if (type == BuiltinTypes.FLOAT4 && !operand.isUnknown() && operand.type() != type) {
      // The operand meets reals as a double precision, which keeps more of its digits.
      return null;
    }
    OperatorResolver.Match match = binder.operators.resolve(EQUAL, type, type, position);
    if (match.left() != match.right()) {
      return null;
    }
    // A literal is read as the common type, as a regclass for example, not as the operator's
    // argument type.
    List<Bound> values =
        Each.mapped(
            written,
            each ->
                each instanceof Bound.Literal
                        && type != match.right()
                        && (type.kind() == PhysicalKind.LONG || type == BuiltinTypes.CIDR)
                    ? analysis.coercion.convertOrFail(
                        each, type, -1, CastDef.Context.IMPLICIT, each.position())
                    : each);
    boolean takesComputed =
        !readsNoRow(operand)
            && !type.isArray()
            && !match.operator().isUsers()
            && staysUncast(operand.type(), type);

    for (Bound value : values) {
      if (value instanceof Bound.Row) {
        return null;
      }
      if (!(value instanceof Bound.Parameter) && !isListed(value, match.right(), takesComputed)) {
        return null;
      }
    }
    List<RexNode> constants = listed(values, type, match);
    RexNode test =
        type.isInteger() && operand.type().isInteger() && operand.type() != type
            ? inWider(operand, type, constants, position)
            : inValues(operand, match, constants);
    return test != null && negated ? not(test) : test;
  }

  /** The values as the operator takes them. Parameters without a type may get the common one. */
  private List<RexNode> listed(List<Bound> values, SqlType type, OperatorResolver.Match match) {
    var constants = new ArrayList<RexNode>();
    boolean typesParameters =
        type.kind() == PhysicalKind.LONG
            || values.stream()
                .anyMatch(
                    each ->
                        each instanceof Bound.Value known
                            && !Folding.isConstant(analysis.fold(known.rex())));
    for (Bound value : values) {
      Bound typed =
          value instanceof Bound.Parameter && typesParameters
              ? analysis.coercion.convertOrFail(
                  analysis.parameters.again(value),
                  type,
                  -1,
                  CastDef.Context.IMPLICIT,
                  value.position())
              : value;
      constants.add(analysis.fold(analysis.coercion.implicit(typed, match.right())));
    }
    return constants;
  }

  /** Other types meet by operators of their own, which an index serves and which lose nothing. */
  private static boolean staysUncast(SqlType operand, SqlType common) {
    return operand == common
        || (operand.isInteger() && common.isInteger())
        || (operand == BuiltinTypes.VARCHAR && common == BuiltinTypes.TEXT);
  }

  /** Whether a value is a constant, or perhaps one such as {@code $1::uuid} or {@code now()}. */
  private boolean isListed(Bound value, SqlType type, boolean takesComputed) {
    RexNode folded = analysis.fold(analysis.coercion.implicit(value, type));
    return Folding.isConstant(folded)
        || (takesComputed && readsNoRow(value) && Reevaluation.isPlainValue(folded));
  }

  /** A whole number among wider ones. It is not cast, since then no index would serve it. */
  private @Nullable RexNode inWider(
      Bound operand, SqlType wider, List<RexNode> values, int position) {
    SqlType own = operand.type();
    if (!Each.all(values, each -> Folding.isIntegerOf(own, each))) {
      return inValues(operand, binder.operators.resolve(EQUAL, own, wider, position), values);
    }
    return inValues(
        operand,
        binder.operators.resolve(EQUAL, own, own, position),
        Each.mapped(values, each -> analysis.constant(own, Folding.value(each))));
  }

  /** The test against constants and parameters; null when that takes an array and there is none. */
  private @Nullable RexNode inValues(
      Bound operand, OperatorResolver.Match match, List<RexNode> values) {
    RexNode left = analysis.coercion.implicit(operand, Objects.requireNonNull(match.left()));
    FunctionDef equality = match.operator().function();
    if (match.left() == match.right() && values.stream().allMatch(Folding::isConstant)) {
      var operands = new ArrayList<>(List.of(left));
      operands.addAll(values);
      return analysis.form(new PgForm.In(equality), BuiltinTypes.BOOL, operands);
    }
    SqlType array = BuiltinTypes.arrayOf(match.right());
    return array == null
        ? null
        : analysis.form(
            new PgForm.Quantified(equality, false),
            BuiltinTypes.BOOL,
            List.of(left, analysis.form(new PgForm.ArrayOf(false), array, values)));
  }

  private @Nullable SqlType commonType(List<Bound> values) {
    var known = new ArrayList<SqlType>();
    for (Bound value : values) {
      if (!value.isUnknown()) {
        known.add(value.type());
      }
    }
    SqlType common =
        known.isEmpty() ? BuiltinTypes.TEXT : UnionTypes.commonOrNull(analysis.coercion, known);
    return common != null
            && analysis.coercion.isPossible(
                known, Collections.nCopies(known.size(), common), CastDef.Context.IMPLICIT)
        ? common
        : null;
  }

  /** LIKE and its kin are operators; ESCAPE rewrites the pattern. */
  Bound patternMatch(Expression.PatternMatch match) {
    Expression pattern = match.pattern();
    Expression escape = match.escape();
    int position = match.position();
    if (match.kind() == Expression.PatternKind.SIMILAR_TO) {
      pattern =
          Expression.FunctionCall.of(
              List.of("pg_catalog", "similar_to_escape"),
              escape == null ? List.of(pattern) : List.of(pattern, escape),
              position);
    } else if (escape != null) {
      pattern =
          Expression.FunctionCall.of(
              List.of("pg_catalog", "like_escape"), List.of(pattern, escape), position);
    }
    String symbol =
        switch (match.kind()) {
          case LIKE -> match.negated() ? "!~~" : "~~";
          case ILIKE -> match.negated() ? "!~~*" : "~~*";
          case SIMILAR_TO -> match.negated() ? "!~" : "~";
        };
    Bound operand = binder.bind(match.operand());
    Bound bound = binder.bind(pattern);
    var name = OperatorName.of(symbol);
    if (binder.analysis.storedNames != null
        && binder
            .operators
            .resolve(name, operand.type(), bound.type(), position)
            .operator()
            .isUsers()) {
      throw OrreryException.notSupported(
              "%s for an operator of a user is not supported in stored expressions", match.kind())
          .withHint("Write the operator: OPERATOR(schema." + symbol + ").")
          .at(position);
    }
    Bound.Value value = binder.operators.call(name, operand, bound, position);
    return new Bound.Value(
        value.rex(), value.type(), -1, ExpressionBinder.leftmost(position, operand));
  }

  /** {@code a op ANY (array)}. */
  Bound quantifiedArray(Expression.QuantifiedArray quantified) {
    Bound left = binder.bind(quantified.left());
    Bound array = binder.bind(quantified.array());
    SqlType element = array.type().element();
    if (!array.isUnknown() && element == null) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "op ANY/ALL (array) requires array on right side")
          .at(quantified.position());
    }
    OperatorResolver.Match match =
        binder.operators.select(
            quantified.operator(),
            left.declared(),
            Objects.requireNonNullElse(
                array.declared().underlying().element(), BuiltinTypes.UNKNOWN),
            quantified.position());
    if (match.result() != BuiltinTypes.BOOL) {
      throw OrreryException.of(
              SqlState.WRONG_OBJECT_TYPE, "op ANY/ALL (array) requires operator to yield boolean")
          .at(quantified.position());
    }
    if (analysis.storedNames != null && StoredNames.isDroppable(match.operator())) {
      analysis.storedNames.note(quantified, match.operator());
    }
    SqlType leftType = match.left();
    // Rows of one type keep it: it says how their fields are ordered.
    boolean isOfRows = match.right() == BuiltinTypes.RECORD && left.type() == element;
    RexNode operand =
        analysis.coercion.implicit(
            left, isOfRows ? left.type() : leftType == null ? match.right() : leftType);
    SqlType arrayType =
        isOfRows || (element != null && element.base() == match.right())
            ? array.type()
            : Polymorphism.arrayOf(match.right(), quantified.position());
    List<RexNode> keys =
        match.right() == BuiltinTypes.RECORD && !left.isUnknown() && !array.isUnknown()
            ? RecordKeys.ofTwoTypes(
                analysis,
                analysis.coercion.value(left).rex(),
                analysis.coercion.value(array).rex(),
                OperatorResolver.kind(match.operator()))
            : null;
    RexNode rex =
        analysis.form(
            new PgForm.Quantified(match.operator().function(), quantified.all()),
            BuiltinTypes.BOOL,
            keys == null ? List.of(operand, analysis.coercion.implicit(array, arrayType)) : keys);
    return ExpressionBinder.bool(rex, ExpressionBinder.leftmost(quantified.position(), left));
  }

  private static void checkSameSize(Bound.Row left, Bound.Row right, int position) {
    if (left.fields().size() != right.fields().size()) {
      throw OrreryException.of(
              SqlState.SYNTAX_ERROR, "unequal number of entries in row expressions")
          .at(position);
    }
    if (left.fields().isEmpty()) {
      throw OrreryException.of(SqlState.FEATURE_NOT_SUPPORTED, "cannot compare rows of zero length")
          .at(position);
    }
  }

  /** Comparison of rows, field by field. */
  Bound.Value rows(OperatorName operator, Bound.Row left, Bound.Row right, int position) {
    return rows(operator, left, right, new HeldValues(analysis), position);
  }

  /** The same for rows whose fields may read values that are {@code held}. */
  Bound.Value rows(
      OperatorName operator, Bound.Row left, Bound.Row right, HeldValues held, int position) {
    checkSameSize(left, right, position);
    var fields = new ArrayList<RexNode>();
    int start = ExpressionBinder.leftmost(position, left);
    String symbol = operator.symbol();
    checkOperator(operator, left, right, position);
    if (left.fields().size() == 1 || symbol.equals("=") || symbol.equals("<>")) {
      for (int i = 0; i < left.fields().size(); i++) {
        fields.add(compareValues(operator, left.fields().get(i), right.fields().get(i), position));
      }
      return ExpressionBinder.bool(
          held.around(symbol.equals("=") ? all(fields) : any(fields)), start);
    }
    if (!List.of("<", "<=", ">", ">=", "~<~", "~<=~", "~>~", "~>=~").contains(symbol)) {
      throw OrreryException.of(
              SqlState.FEATURE_NOT_SUPPORTED,
              "could not determine interpretation of row comparison operator %s",
              symbol)
          .withHint("Row comparison operators must be associated with btree operator families.")
          .at(position);
    }
    RexNode test = ordered(symbol, once(left, held), once(right, held), 0, position);
    return ExpressionBinder.bool(held.around(test), start);
  }

  private static boolean needsHolding(Bound.Value value) {
    return HeldValues.isLarge(value.rex()) || Volatility.isVolatile(value.rex());
  }

  /**
   * A row whose large or volatile fields are computed once; all but the last field are compared
   * twice.
   */
  private static Bound.Row once(Bound.Row row, HeldValues held) {
    var fields = new ArrayList<>(row.fields());
    for (int i = 0; i < fields.size() - 1; i++) {
      if (fields.get(i) instanceof Bound.Value value && needsHolding(value)) {
        fields.set(i, held.hold(value));
      }
    }
    return new Bound.Row(fields, row.position());
  }

  private void checkOperator(OperatorName operator, Bound.Row left, Bound.Row right, int position) {
    for (int i = 0; i < left.fields().size(); i++) {
      SqlType result =
          binder
              .operators
              .resolve(
                  operator, left.fields().get(i).type(), right.fields().get(i).type(), position)
              .result();
      if (result != BuiltinTypes.BOOL) {
        throw OrreryException.of(
                SqlState.DATATYPE_MISMATCH,
                "row comparison operator must yield type boolean, not type %s",
                TypeNames.format(result, -1))
            .at(position);
      }
    }
  }

  /** {@code a < x OR a = x AND (b, …) < (y, …)}. */
  private RexNode ordered(String symbol, Bound.Row left, Bound.Row right, int at, int position) {
    Bound a = left.fields().get(at);
    Bound b = right.fields().get(at);
    if (at == left.fields().size() - 1) {
      return compareValues(OperatorName.of(symbol), a, b, position);
    }
    RexNode strictly = compareValues(OperatorName.of(symbol.replace("=", "")), a, b, position);
    RexNode equal = compareValues(EQUAL, a, b, position);
    RexNode rest = ordered(symbol, left, right, at + 1, position);
    return any(List.of(strictly, all(List.of(equal, rest))));
  }
}
