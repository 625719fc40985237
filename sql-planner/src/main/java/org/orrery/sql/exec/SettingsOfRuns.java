package org.orrery.sql.exec;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.orrery.base.setting.SessionSettings;
import org.orrery.sql.exec.plan.Expr;
import org.orrery.sql.exec.plan.Exprs;
import org.orrery.sql.exec.plan.PhysicalPlan;
import org.orrery.sql.exec.plan.Plans;

/** The settings that a subquery asks for, as they were at its first run. */
final class SettingsOfRuns {
  private final SessionSettings settings;
  private final List<String> names = new ArrayList<>();

  /** Whether it calls a user's function, or computes a name. */
  private boolean mayAskAny;

  private final Object first;

  SettingsOfRuns(PhysicalPlan plan, SessionSettings settings) {
    this.settings = settings;
    Plans.visitExpressions(plan, this::note);
    this.first = now();
  }

  private void note(Expr node) {
    if (Exprs.isSettingRead(node)
        && ((Expr.Call) node).arguments().getFirst() instanceof Expr.Constant(byte[] name, var _)) {
      names.add(new String(name, UTF_8));
    } else {
      mayAskAny |= Exprs.isSettingRead(node) || Exprs.runsStatements(node);
    }
  }

  private Object now() {
    return mayAskAny
        ? settings.version()
        : names.stream().map(name -> Optional.ofNullable(settings.find(name))).toList();
  }

  boolean haveChanged() {
    return !first.equals(now());
  }
}
