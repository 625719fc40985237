package org.orrery.bench;

import java.io.PrintWriter;
import org.orrery.bench.events.EventsWorkload;
import org.orrery.bench.target.Targets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code events}: very many groups, and searches in texts. */
@Command(
    name = "events",
    description = "Loads a log of page views, counts its users and searches its texts.")
final class EventsCommand extends BenchCommand {

  @Mixin private BenchOptions options = new BenchOptions();

  @Option(
      names = "--rows",
      defaultValue = "5000000",
      description = "Page views (default: ${DEFAULT-VALUE}).")
  private int rows;

  @Override
  void run(PrintWriter out) throws Exception {
    try (Targets targets = options.openWithoutQuestDb(out)) {
      options.print(new EventsWorkload(rows, options.repetition(), out).run(targets.all()), out);
    }
  }
}
