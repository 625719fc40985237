package org.orrery.sql.pgcatalog.admin;

import static org.orrery.sql.function.kernel.Kernels.textAt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.Vector;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.function.kernel.Kernels;
import org.orrery.sql.notify.SessionChannels;
import org.orrery.sql.pgcatalog.Contributions;

/** NOTIFY as a function, and what a session listens to. */
public final class NotifyFunctions {

  /** The one value of {@code void}. */
  private static final long VOID = 0;

  private NotifyFunctions() {}

  public static void addTo(Contributions to) {
    to.count(
        "pg_notify(text,text)",
        (context, a, row) -> {
          channels(context).send(text(a, 0, row), text(a, 1, row));
          return VOID;
        });
    to.set(
        "pg_listening_channels()",
        (context, _, _) -> {
          var rows = new ArrayList<List<@Nullable Object>>();
          channels(context).names().forEach(name -> rows.add(List.of(name)));
          return Contributions.rows(rows, List.of(BuiltinTypes.TEXT));
        });
    to.scalar(
        "pg_notification_queue_usage()",
        Kernels.toDouble((context, _, _) -> channels(context).queueUsage()));
  }

  private static SessionChannels channels(EvaluationContext context) {
    return context.session(SessionChannels.class);
  }

  /** NULL counts as nothing. */
  private static String text(Vector[] arguments, int index, int row) {
    return arguments[index].isNull(row) ? "" : textAt(arguments, index, row);
  }
}
