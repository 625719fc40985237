package org.orrery.sql.node.literal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.sql.function.FunctionRegistry;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.lexer.TokenBuffer;

/**
 * A statement with parameters in the place of its literals, so that statements that differ in
 * nothing else share a plan. {@link SharedClauses} says which literals are taken out. Immutable.
 */
public final class SharedStatement {

  private final Statement statement;
  private final String text;
  private final TakenLiterals taken;
  private final List<Literal> literals;

  private SharedStatement(
      Statement statement, String text, TakenLiterals taken, List<Literal> literals) {
    this.statement = statement;
    this.text = text;
    this.taken = taken;
    this.literals = literals;
  }

  /**
   * The statement without its literals; null when none can be taken out.
   *
   * @param written its text
   * @param start where in the query string the text begins, from which positions count
   */
  public static @Nullable SharedStatement of(
      Statement statement,
      String written,
      int start,
      FunctionRegistry builtins,
      ChangingLiterals history) {
    SharedStatement all = of(statement, new TakenLiterals(written, start, _ -> true), builtins);
    if (all == null || !all.hasOptional()) {
      return all;
    }
    // Comments of tracing libraries differ each time.
    BitSet changing = history.note(TokenBuffer.withoutOuterComments(all.text), all.taken.optional);
    return changing.cardinality() == all.taken.optional.size()
        ? all
        : of(statement, new TakenLiterals(written, start, changing::get), builtins);
  }

  private static @Nullable SharedStatement of(
      Statement statement, TakenLiterals taken, FunctionRegistry builtins) {
    Statement shared = new SharedClauses(taken, builtins).of(statement);
    String text = taken.end();
    return text == null ? null : new SharedStatement(shared, text, taken, taken.literals);
  }

  /** Whether literals were taken out only because they change. */
  public boolean hasOptional() {
    return taken.hasOptional;
  }

  /**
   * This statement with those literals left in; null when no others can be taken out.
   *
   * @param whole the statement as it is written
   * @param written its text
   */
  public @Nullable SharedStatement withoutOptional(
      Statement whole, String written, FunctionRegistry builtins) {
    return of(whole, new TakenLiterals(written, taken.start, _ -> false), builtins);
  }

  /** The same statement with other literals, each of the same sort as the one in its place. */
  public SharedStatement with(List<Literal> others) {
    return new SharedStatement(statement, text, taken, others);
  }

  /** Where the literals were taken out of the text that was parsed. */
  List<TakenLiterals.Span> spans() {
    return taken.spans;
  }

  /** The literal at a place if it is NULL, TRUE or FALSE; else null. */
  @Nullable Literal keyword(int index) {
    return taken.keywords.get(index) ? literals.get(index) : null;
  }

  /** The statement with parameters: one that can be prepared, or a CALL. */
  public Statement statement() {
    return statement;
  }

  /** Its text with parameters. */
  public String text() {
    return text;
  }

  /** Whether a pattern was taken out whose beginning bounds a column. */
  public boolean hasPrefix() {
    return taken.hasPrefix;
  }

  /** Whether literals were taken out of a function's arguments. */
  public boolean isOfCall() {
    return taken.isOfCall;
  }

  /**
   * Whether literals were taken out of the function in FROM. If planning puts the function's query
   * in its place, they may decide how that is run.
   */
  public boolean isOfSource() {
    return taken.isOfSource;
  }

  /** The names of the calls whose only argument, a string without a type, was taken out. */
  public List<List<String>> callsOfOneString() {
    return taken.callsOfOneString;
  }

  /**
   * The types to declare for the parameters, null for each that is rightly inferred; none if all
   * are. A number beside a {@code real} column is a {@code double precision}.
   */
  public List<@Nullable SqlType> corrected(List<SqlType> inferred) {
    List<@Nullable SqlType> types = List.of();
    for (int i = 0; i < Math.min(inferred.size(), literals.size()); i++) {
      if (inferred.get(i) == BuiltinTypes.FLOAT4
          && taken.operands.get(i)
          && literals.get(i).isNumber()) {
        if (types.isEmpty()) {
          types = Arrays.<@Nullable SqlType>asList(new SqlType[literals.size()]);
        }
        types.set(i, BuiltinTypes.FLOAT8);
      }
    }
    return types;
  }

  /**
   * The literals' values as given by {@link org.orrery.data.Vector#get}.
   *
   * @param types what the parameters became
   * @return null when one of them does not take the literal as it is meant
   */
  public @Nullable List<@Nullable Object> values(List<SqlType> types, FormatSettings settings) {
    if (types.size() < literals.size()) {
      // A rule has replaced the part of the statement that the last literals are in.
      return null;
    }
    var values = new ArrayList<@Nullable Object>(literals.size());
    for (int i = 0; i < literals.size(); i++) {
      if (taken.isNull(i)) {
        values.add(null);
        continue;
      }
      Object value = literals.get(i).value(types.get(i), taken.assigned.get(i), settings);
      if (value == null || (taken.keywords.get(i) && types.get(i) != BuiltinTypes.BOOL)) {
        return null;
      }
      values.add(value);
    }
    return values;
  }
}
