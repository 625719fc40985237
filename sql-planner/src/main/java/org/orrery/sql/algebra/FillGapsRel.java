package org.orrery.sql.algebra;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.function.kernel.CanonicalValue;

/** Gap filling over a grouped input; see {@link org.orrery.sql.exec.plan.GapFill}. */
public final class FillGapsRel extends SingleRel {
  private final int bucketColumn;
  private final List<Role> roles;
  private final RexNode width;
  private final @Nullable RexNode timeZone;
  private final RexNode start;
  private final RexNode finish;
  private final Set<CorrelationId> variables;

  /** Role of a column; {@code prev} and {@code next} are over the input, null for none. */
  public record Role(
      Kind kind, @Nullable RexNode previous, @Nullable RexNode next, boolean treatsNullAsMissing) {

    /** What a made-up row holds. */
    public enum Kind {
      BUCKET,
      GROUP_KEY,
      MISSING,
      LOCF,
      INTERPOLATE
    }
  }

  /**
   * Filling with one role per input column; {@code start} is the first bucket, {@code variables}
   * are of the input row, for subqueries in roles.
   */
  public FillGapsRel(
      RelNode input,
      int bucketColumn,
      List<Role> roles,
      RexNode width,
      @Nullable RexNode timeZone,
      RexNode start,
      RexNode finish,
      Set<CorrelationId> variables) {
    super(input.getCluster(), Rels.traits(input.getCluster()), input);
    this.bucketColumn = bucketColumn;
    this.roles = List.copyOf(roles);
    this.width = width;
    this.timeZone = timeZone;
    this.start = start;
    this.finish = finish;
    this.variables = Set.copyOf(variables);
  }

  /** The bucket column. */
  public int bucketColumn() {
    return bucketColumn;
  }

  /** Roles of the input's columns. */
  public List<Role> roles() {
    return roles;
  }

  /**
   * The columns that have one value in a group, which is filled by itself. Keys whose equal values
   * may differ, as 1.0 and 1.00 do, are not among them.
   */
  public ImmutableBitSet fixedInGroup() {
    List<RelDataTypeField> fields = getRowType().getFieldList();
    return ImmutableBitSet.of(
        IntStream.range(0, roles.size())
            .filter(column -> roles.get(column).kind() == Role.Kind.GROUP_KEY)
            .filter(
                column -> !CanonicalValue.isLoose(PgRelType.typeOf(fields.get(column).getType())))
            .toArray());
  }

  /** Bucket width. */
  public RexNode width() {
    return width;
  }

  /** Zone name, or null. */
  public @Nullable RexNode timeZone() {
    return timeZone;
  }

  /** First bucket. */
  public RexNode start() {
    return start;
  }

  /** End, exclusive. */
  public RexNode finish() {
    return finish;
  }

  @Override
  public RelNode copy(RelTraitSet traitSet, List<RelNode> inputs) {
    return new FillGapsRel(
        inputs.getFirst(), bucketColumn, roles, width, timeZone, start, finish, variables);
  }

  @Override
  public Set<CorrelationId> getVariablesSet() {
    return variables;
  }

  @Override
  public RelNode accept(RexShuttle shuttle) {
    var newRoles = new ArrayList<Role>();
    for (Role role : roles) {
      newRoles.add(
          new Role(
              role.kind(),
              role.previous() == null ? null : role.previous().accept(shuttle),
              role.next() == null ? null : role.next().accept(shuttle),
              role.treatsNullAsMissing()));
    }
    return new FillGapsRel(
        getInput(),
        bucketColumn,
        newRoles,
        width.accept(shuttle),
        timeZone == null ? null : timeZone.accept(shuttle),
        start.accept(shuttle),
        finish.accept(shuttle),
        variables);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("bucket", bucketColumn)
        .item("roles", roles)
        .item("width", width)
        .item("zone", timeZone)
        .item("start", start)
        .item("finish", finish);
  }
}
