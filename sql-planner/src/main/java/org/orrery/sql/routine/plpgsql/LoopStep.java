package org.orrery.sql.routine.plpgsql;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.routine.plpgsql.Interpreter.End;

/**
 * A statement in the body of a running loop. An assignment or IF of integers keeps its expression
 * here for as long as the {@link Frame#stretch} lasts, and so skips the interpreter's checks. In
 * all other cases the interpreter runs the statement.
 */
final class LoopStep {
  private final PlpgsqlStatement statement;

  /** The stretch in which {@link #expression} may be computed; never null, unlike a frame's. */
  private Object readyIn = this;

  private @Nullable IntegerExpression expression;

  /** The variable that is assigned. */
  private int variable;

  /** What an IF runs; null for other statements. */
  private LoopStep @Nullable [] ifTrue;

  private LoopStep @Nullable [] ifFalse;

  private LoopStep(PlpgsqlStatement statement) {
    this.statement = statement;
  }

  static LoopStep[] of(List<PlpgsqlStatement> statements) {
    var steps = new LoopStep[statements.size()];
    for (int i = 0; i < steps.length; i++) {
      steps[i] = new LoopStep(statements.get(i));
    }
    return steps;
  }

  /** Runs steps until one ends in another way than by going on. */
  @SuppressWarnings("ReferenceEquality") // A stretch is nothing but an identity.
  static End run(LoopStep[] steps, Frame frame, Interpreter interpreter) {
    for (LoopStep step : steps) {
      IntegerExpression known = step.readyIn == frame.stretch ? step.expression : null;
      long value = known == null ? IntegerExpression.UNKNOWN : known.evaluate(frame);
      LoopStep[] branch = value == 0 ? step.ifFalse : step.ifTrue;
      End end = End.NEXT;
      if (value == IntegerExpression.UNKNOWN) {
        end = interpreter.run(step.statement);
        if (frame.stretch != null && frame.stretch != step.readyIn) {
          step.prepare(frame, frame.stretch);
        }
      } else if (branch == null) {
        frame.values[step.variable] = value;
      } else {
        end = run(branch, frame, interpreter);
      }
      if (end != End.NEXT) {
        return end;
      }
    }
    return End.NEXT;
  }

  private void prepare(Frame frame, Object stretch) {
    readyIn = stretch;
    if (statement instanceof PlpgsqlStatement.Assignment assignment) {
      PlpgsqlStatement.Target target = assignment.target();
      variable = target.variable();
      expression =
          target.field() == null && target.path().isEmpty()
              ? assignment.value().steadyInteger(frame, frame.variable(variable).type())
              : null;
    } else if (statement instanceof PlpgsqlStatement.If(int line, var branches, var otherwise)) {
      expression = branches.getFirst().condition().steadyInteger(frame, BuiltinTypes.BOOL);
      if (expression != null && ifTrue == null) {
        var rest = branches.subList(1, branches.size());
        ifTrue = of(branches.getFirst().body());
        ifFalse =
            of(
                rest.isEmpty()
                    ? otherwise
                    : List.of(new PlpgsqlStatement.If(line, rest, otherwise)));
      }
    }
  }
}
