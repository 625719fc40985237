package org.orrery.sql.bind.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.sql.bind.Binder;
import org.orrery.sql.bind.analysis.NotedSources;
import org.orrery.sql.bind.analysis.StoredNames;
import org.orrery.sql.bind.query.RelationBinder;
import org.orrery.sql.bind.write.RuleActions;
import org.orrery.sql.bind.write.RuleRows;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RuleEntry;
import org.orrery.sql.catalog.StoredRelation;
import org.orrery.sql.parser.ColumnNames;
import org.orrery.sql.parser.ast.Assignment;
import org.orrery.sql.parser.ast.AssignmentTarget;
import org.orrery.sql.parser.ast.DeleteStatement;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.IndexElement;
import org.orrery.sql.parser.ast.InsertStatement;
import org.orrery.sql.parser.ast.MergeStatement;
import org.orrery.sql.parser.ast.MergeStatement.MergeAction;
import org.orrery.sql.parser.ast.MergeStatement.MergeWhen;
import org.orrery.sql.parser.ast.OperatorName;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.QueryBody;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.TableRef;
import org.orrery.sql.parser.ast.TargetItem;
import org.orrery.sql.parser.ast.TypeName;
import org.orrery.sql.parser.ast.UpdateStatement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.session.PlanningContext;

/**
 * The names in the stored text of a rule or of a routine's write. They are as in a view's text,
 * with {@link RuleEntry#placeholder}s for the columns of OLD and NEW and for the relation that an
 * action writes.
 */
public final class RulePlaceholders implements NamesInQuery {

  private static final int NOWHERE = OrreryException.NO_POSITION;

  private final StoredNames noted;

  /** The relations whose columns get placeholders, by the names that qualify those. */
  private final Map<String, Relation> qualifiers = new HashMap<>();

  /** The written relation, if it has no alias; its name as a qualifier is a placeholder too. */
  private @Nullable Relation unaliased;

  /** The written relation, if only its schema tells it from another entry of its name. */
  private @Nullable Relation bySchema;

  RulePlaceholders(StoredNames noted, Relation ruled) {
    this.noted = noted;
    qualifiers.put(RuleRows.OLD, ruled);
    qualifiers.put(RuleRows.NEW, ruled);
  }

  private RulePlaceholders(StoredNames noted) {
    this.noted = noted;
  }

  /**
   * A statement of a routine's body that writes, as the catalog keeps it.
   *
   * @throws OrreryException when it is not valid
   */
  public static String text(Statement write, PlanningContext context) {
    var analysis = Binder.analysis(context);
    var noted = new StoredNames(analysis);
    analysis.storedNames = noted;
    var _ = Binder.bind(write, analysis);
    Write stored = new RulePlaceholders(noted).inWith(write);
    return Deparser.statement(stored.statement(), stored.names(), Layout.ONE_LINE);
  }

  /** Each write has placeholders of its own. */
  @Override
  public Write inWith(Statement written) {
    var names = new RulePlaceholders(noted);
    TableRef.Relation named = RuleActions.target(written);
    Relation target = named == null ? null : new RelationBinder(noted.analysis).find(named.name());
    return new Write(target == null ? written : names.writing(written, target), names);
  }

  /** A write with placeholders for its target and the assigned columns, which it lists in full. */
  Statement writing(Statement write, Relation target) {
    TableRef.Relation written = Objects.requireNonNull(RuleActions.target(write));
    TableRef.Alias alias = written.alias();
    String qualifier = alias == null ? target.name() : alias.name();
    qualifiers.put("excluded", target);
    if (!isOfAnother(write, qualifier, target)) {
      unaliased = alias == null ? target : null;
    } else if (alias == null && isNamedBySchema(write, target)) {
      bySchema = target;
    } else if (alias == null) {
      alias = new TableRef.Alias(qualifier, List.of(), NOWHERE);
    }
    if (bySchema == null) {
      qualifiers.put(qualifier, target);
    }
    var table = new TableRef.Relation(name(target), written.only(), alias, null, NOWHERE);
    return switch (write) {
      case UpdateStatement u ->
          new UpdateStatement(
              u.with(),
              table,
              assignments(u.assignments(), target),
              u.from(),
              u.where(),
              u.returning(),
              NOWHERE);
      case DeleteStatement d ->
          new DeleteStatement(d.with(), table, d.using(), d.where(), d.returning(), NOWHERE);
      case MergeStatement m ->
          new MergeStatement(
              m.with(),
              table,
              m.source(),
              m.condition(),
              m.whens().stream().map(each -> when(each, target)).toList(),
              NOWHERE);
      default -> insert((InsertStatement) write, table, target);
    };
  }

  /** Whether a FROM in a statement gives a name to anything but a relation as it is. */
  private boolean isOfAnother(Statement write, String qualifier, Relation target) {
    var others = new ArrayList<TableRef.Relation>();
    String _ =
        Deparser.statement(
            write,
            new NamesInQuery() {
              @Override
              public TableRef.Relation relation(TableRef.Relation written) {
                TableRef.Relation stored = noted.relation(written);
                StoredRelation read = StoredRelation.of(stored.name());
                TableRef.Alias alias = stored.alias();
                if (read != null
                    && alias != null
                    && alias.name().equals(qualifier)
                    && (read.oid() != target.oid() || read.aliasCount() > 0)) {
                  others.add(written);
                }
                return written;
              }
            },
            Layout.ONE_LINE);
    return !others.isEmpty();
  }

  /** Whether a statement needs the schema to name a column of its target, so no alias can do. */
  private boolean isNamedBySchema(Statement write, Relation target) {
    var found = new ArrayList<Expression.ColumnRef>();
    String _ =
        Deparser.statement(
            write,
            new NamesInQuery() {
              @Override
              public Expression.ColumnRef column(Expression.ColumnRef written) {
                if (noted.isOfUnaliased(written, target)
                    && noted.column(written).names().size() > 2) {
                  found.add(written);
                }
                return written;
              }
            },
            Layout.ONE_LINE);
    return !found.isEmpty();
  }

  private static QualifiedName name(Relation relation) {
    return new QualifiedName(
        List.of(RuleEntry.placeholder(relation, RuleEntry.QUALIFIED_NAME)), NOWHERE);
  }

  private static String column(Relation relation, String name) {
    return relation.columns().stream()
        .filter(each -> each.name().equals(name))
        .map(each -> RuleEntry.placeholder(relation, each.number()))
        .findAny()
        .orElse(name);
  }

  private static List<AssignmentTarget> columns(List<AssignmentTarget> written, Relation target) {
    return written.stream()
        .map(
            each ->
                new AssignmentTarget(column(target, each.column()), each.indirection(), NOWHERE))
        .toList();
  }

  private static List<Assignment> assignments(List<Assignment> written, Relation target) {
    return written.stream()
        .map(
            each ->
                new Assignment(
                    columns(each.targets(), target), each.multiple(), each.value(), NOWHERE))
        .toList();
  }

  /** The columns that get values: the listed ones, or else the first {@code width}. */
  private static List<AssignmentTarget> filled(
      List<AssignmentTarget> listed, int width, Relation target) {
    return columns(
        listed.isEmpty()
            ? target.columns().stream()
                .limit(width)
                .map(each -> new AssignmentTarget(each.name(), List.of(), NOWHERE))
                .toList()
            : listed,
        target);
  }

  private MergeWhen when(MergeWhen when, Relation target) {
    MergeAction action =
        switch (when.action()) {
          case MergeAction.Update update ->
              new MergeAction.Update(assignments(update.assignments(), target), NOWHERE);
          case MergeAction.Insert(var columns, var overriding, List<Expression> written, int _)
              when written != null -> {
            List<Expression> values = expanded(written);
            yield new MergeAction.Insert(
                filled(columns, width(new QueryBody.Values(List.of(written), NOWHERE)), target),
                overriding,
                values,
                NOWHERE);
          }
          default -> when.action();
        };
    return new MergeWhen(when.matched(), when.condition(), action, NOWHERE);
  }

  private InsertStatement insert(InsertStatement insert, TableRef.Relation table, Relation target) {
    SelectStatement source = insert.source();
    int width = source == null ? 0 : width(source.body());
    source = source == null ? null : withoutStars(source);
    TableRef.Alias alias = table.alias();
    InsertStatement.OnConflict conflict = insert.onConflict();
    return new InsertStatement(
        insert.with(),
        table.name(),
        alias == null ? null : alias.name(),
        filled(insert.columns(), width, target),
        insert.overriding(),
        source,
        conflict == null ? null : conflict(conflict, target),
        insert.returning(),
        NOWHERE);
  }

  private InsertStatement.OnConflict conflict(
      InsertStatement.OnConflict conflict, Relation target) {
    InsertStatement.ConflictTarget key = conflict.target();
    if (key != null) {
      List<IndexElement> elements =
          key.elements().stream()
              .map(
                  e ->
                      new IndexElement(
                          e.column() == null ? null : column(target, e.column()),
                          e.expression(),
                          e.collation(),
                          e.operatorClass(),
                          e.operatorClassOptions(),
                          e.direction(),
                          e.nulls(),
                          NOWHERE))
              .toList();
      String constraint = key.constraint();
      IndexEntry index = RuleEntry.arbiter(noted.analysis.catalog, target.oid(), constraint);
      key =
          new InsertStatement.ConflictTarget(
              elements,
              key.where(),
              index == null ? constraint : RuleEntry.placeholder(index),
              NOWHERE);
    }
    return new InsertStatement.OnConflict(
        key,
        conflict.update(),
        assignments(conflict.assignments(), target),
        conflict.where(),
        NOWHERE);
  }

  /** The number of a query's columns; 0 when a star hides it. */
  private int width(QueryBody body) {
    List<Expression> first =
        expanded(
            body instanceof QueryBody.Values values
                ? values.rows().getFirst()
                : StoredNames.firstTargets(body).stream().map(TargetItem::expression).toList());
    boolean hasStar =
        first.stream()
            .anyMatch(
                each ->
                    (each instanceof Expression.FieldSelection all && all.isStar())
                        || (each instanceof Expression.ColumnRef row && row.star()));
    return hasStar ? 0 : first.size();
  }

  /** VALUES with its stars expanded; another query as it is. */
  SelectStatement withoutStars(SelectStatement query) {
    return query.isBare() && query.body() instanceof QueryBody.Values values
        ? SelectStatement.of(
            new QueryBody.Values(values.rows().stream().map(this::expanded).toList(), NOWHERE))
        : query;
  }

  private List<Expression> expanded(List<Expression> row) {
    row.forEach(noted.sources::noteInList);
    return row.stream()
        .flatMap(each -> noted.targets(new TargetItem(each, null, NOWHERE)).stream())
        .map(TargetItem::expression)
        .toList();
  }

  @Override
  public TableRef.Relation relation(TableRef.Relation written) {
    TableRef.Relation stored = noted.relation(written);
    StoredRelation read = StoredRelation.of(stored.name());
    if (bySchema != null
        && read != null
        && read.oid() == bySchema.oid()
        && written.alias() == null) {
      return new TableRef.Relation(name(bySchema), written.only(), null, written.sample(), NOWHERE);
    }
    return stored;
  }

  /**
   * Whether a reference is to an item of FROM that is named like the target, OLD, NEW or EXCLUDED.
   * It keeps its old names.
   */
  private boolean isOfNamesake(Expression.ColumnRef written) {
    NotedSources.Use use = noted.sources.use(written);
    return use != null && qualifiers.containsKey(use.entry().item().name());
  }

  private boolean isUnaliased(String qualifier) {
    return unaliased != null && unaliased.name().equals(qualifier);
  }

  @Override
  public Expression.ColumnRef column(Expression.ColumnRef written) {
    Expression.ColumnRef qualified = noted.starred(noted.ofSide(written));
    if (isOfNamesake(written)) {
      return qualified;
    }
    List<String> names = qualified.names();
    if (bySchema != null && noted.isOfUnaliased(written, bySchema)) {
      return new Expression.ColumnRef(
          List.of(name(bySchema).name(), column(bySchema, names.getLast())),
          false,
          written.position());
    }
    if (unaliased != null && noted.isWholeRow(written, unaliased) && isUnaliased(names.getLast())) {
      return new Expression.ColumnRef(
          List.of(RuleEntry.placeholder(unaliased, RuleEntry.BARE_NAME)),
          qualified.star(),
          written.position());
    }
    Relation relation =
        names.size() == (qualified.star() ? 1 : 2) ? qualifiers.get(names.getFirst()) : null;
    if (relation == null) {
      return qualified;
    }
    String qualifier =
        isUnaliased(names.getFirst())
            ? RuleEntry.placeholder(relation, RuleEntry.BARE_NAME)
            : names.getFirst();
    return new Expression.ColumnRef(
        qualified.star()
            ? List.of(qualifier)
            : List.of(qualifier, column(relation, names.getLast())),
        qualified.star(),
        written.position());
  }

  /** Only columns get placeholders, so {@code (t).c} becomes one. */
  @Override
  public Expression expression(Expression written) {
    return written instanceof Expression.ColumnRef row
            && noted.sources.isListed(row)
            && noted.castIfWhole(row) instanceof Expression.TypeCast cast
        ? cast
        : noted.asColumn(noted.expression(written));
  }

  @Override
  public List<String> function(Expression.FunctionCall written) {
    return noted.function(written);
  }

  @Override
  public List<String> collation(List<String> written) {
    return noted.collation(written);
  }

  @Override
  public OperatorName operator(OperatorName written) {
    return noted.operator(written);
  }

  @Override
  public TableRef.@Nullable Alias alias(TableRef.Function written) {
    return noted.alias(written);
  }

  @Override
  public List<Expression> fields(List<Expression> written) {
    return noted.fields(written);
  }

  @Override
  public TypeName type(TypeName written) {
    return noted.type(written);
  }

  @Override
  public Expression literal(Expression.StringLiteral written) {
    return noted.literal(written);
  }

  private boolean isNamedByPlaceholder(@Nullable Expression value) {
    return switch (value == null ? null : noted.asColumn(value)) {
      case Expression.ColumnRef column ->
          !column.star() && !column(column).names().getLast().equals(column.names().getLast());
      case Expression.TypeCast cast -> isNamedByPlaceholder(cast.operand());
      case Expression.Collate collate -> isNamedByPlaceholder(collate.operand());
      case Expression.Subscript subscript -> isNamedByPlaceholder(subscript.operand());
      case Expression.Case choice -> isNamedByPlaceholder(choice.otherwise());
      case null, default -> false;
    };
  }

  /** A column with a placeholder keeps its name as a result, whatever it is called later. */
  @Override
  public List<TargetItem> targets(TargetItem written) {
    var targets = new ArrayList<TargetItem>();
    for (TargetItem each : noted.targets(written)) {
      boolean isRenamable = each.alias() == null && isNamedByPlaceholder(each.expression());
      if (each.expression() instanceof Expression.ColumnRef row && noted.isWholeRow(row)) {
        noted.sources.noteInList(row);
        isRenamable = true;
      }
      targets.add(
          isRenamable ? new TargetItem(each.expression(), ColumnNames.of(each), NOWHERE) : each);
    }
    return targets;
  }
}
