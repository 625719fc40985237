package org.orrery.sql.pgcatalog;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.Notice;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.Rng;
import org.orrery.base.seam.system.SystemScheduler;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.SettingsRegistry;
import org.orrery.data.form.FormatSettings;
import org.orrery.data.form.NamedType;
import org.orrery.data.form.ObjectNames;
import org.orrery.data.type.BuiltinTypes;
import org.orrery.data.type.SqlType;
import org.orrery.data.type.TypeNames;
import org.orrery.sql.catalog.Catalog;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.catalog.RoutineEntry;
import org.orrery.sql.catalog.SearchPath;
import org.orrery.sql.catalog.TriggerEntry;
import org.orrery.sql.exec.ExecutionContext;
import org.orrery.sql.exec.Lab;
import org.orrery.sql.exec.NoSpread;
import org.orrery.sql.exec.fragment.ScanSpread;
import org.orrery.sql.function.EvaluationContext;
import org.orrery.sql.node.FakeCluster;
import org.orrery.sql.node.FakeStorage;
import org.orrery.sql.node.OpenSessions;
import org.orrery.sql.parser.ast.Expression;
import org.orrery.sql.parser.ast.SelectStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.deparse.Deparser;
import org.orrery.sql.parser.deparse.Layout;
import org.orrery.sql.parser.deparse.NamesInQuery;
import org.orrery.sql.role.Acting;
import org.orrery.sql.statistics.DatabaseCounters;
import org.orrery.sql.statistics.ServerStatistics;
import org.orrery.sql.statistics.TransactionCounters;
import org.orrery.storage.api.Snapshot;
import org.orrery.storage.api.TableAccess;
import org.orrery.storage.api.Transaction;
import org.orrery.storage.api.cluster.ClusterAccess;

/** A session of user postgres in database sample. */
public final class SampleSession implements EvaluationContext, SessionInfo {

  private final SampleCatalog catalog = new SampleCatalog();
  private final SessionSettings settings =
      new SessionSettings(
          ServerSettings.at(
              SettingsRegistry.standard(new ServerFacts("0.1.0", "UTC", "")), Map.of()),
          true);

  SampleCatalog sample() {
    return catalog;
  }

  @Override
  public Catalog catalog() {
    return catalog;
  }

  @Override
  public SearchPath searchPath() {
    return new SearchPath(List.of(11, SampleCatalog.PUBLIC));
  }

  @Override
  public SessionSettings settings() {
    return settings;
  }

  @Override
  public RoleEntry currentRole() {
    return Objects.requireNonNull(catalog.role("postgres"));
  }

  @Override
  public RoleEntry sessionRole() {
    return currentRole();
  }

  @Override
  public RoleEntry loginRole() {
    return currentRole();
  }

  @Override
  public @Nullable Acting acting() {
    return null;
  }

  @Override
  public List<SessionStatement> statements() {
    return List.of();
  }

  @Override
  public void settingsChanged() {}

  @Override
  public String exportSnapshot() {
    throw new UnsupportedOperationException("no transaction");
  }

  @Override
  public String databaseName() {
    return "sample";
  }

  @Override
  public int processId() {
    return 4711;
  }

  @Override
  public String temporarySchemaName() {
    return "pg_temp_4711";
  }

  @Override
  public FormatSettings format() {
    FormatSettings defaults = FormatSettings.DEFAULT;
    return new FormatSettings(
        defaults.timeZone(),
        defaults.zoneAbbreviations(),
        defaults.dateStyle(),
        defaults.dateOrder(),
        defaults.intervalStyle(),
        defaults.extraFloatDigits(),
        defaults.byteaHex(),
        defaults.arrayNulls(),
        0,
        new Names());
  }

  /** Relations, roles and types by their plain names. */
  private static final class NoLargeObjects implements LargeObjectSource {

    @Override
    public List<int[]> all() {
      return List.of();
    }

    @Override
    public void forEachPiece(int oid, int bytes, Consumer<Piece> visitor) {}
  }

  private final class Names implements ObjectNames {

    @Override
    public @Nullable String nameOf(NamedType regType, long oid) {
      return regType == BuiltinTypes.REGTYPE ? TypeNames.formatType((int) oid, null) : null;
    }

    @Override
    public long oidOf(NamedType regType, String name) {
      if (regType == BuiltinTypes.REGROLE) {
        RoleEntry role = catalog.role(name);
        return role == null ? 0 : role.oid();
      }
      if (regType == BuiltinTypes.REGTYPE) {
        SqlType type = BuiltinTypes.byName(name);
        return type == null ? 0 : type.oid();
      }
      Relation relation = searchPath().relation(catalog, name);
      return relation == null ? 0 : relation.oid();
    }
  }

  @Override
  public long transactionMicros() {
    return 0;
  }

  @Override
  public long statementMicros() {
    return 0;
  }

  @Override
  public Clock clock() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Rng rng() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void notice(Notice notice) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void checkCancelled() {}

  @Override
  public <T> T session(Class<T> type) {
    if (type == ExecutionContext.class) {
      return type.cast(
          new ExecutionContext(
              this,
              new SampleTables(),
              new FakeStorage().begin(Transaction.Isolation.READ_COMMITTED),
              new Snapshot(1, 0),
              new Object[0],
              new SystemScheduler(),
              Lab.pool(Long.MAX_VALUE).query()));
    }
    if (type == ServerStatistics.class) {
      return type.cast(new ServerStatistics(0));
    }
    if (type == ScanSpread.class) {
      return type.cast(new NoSpread());
    }
    if (type == DatabaseCounters.class) {
      return type.cast(new ServerStatistics(0).database(1));
    }
    if (type == TransactionCounters.class) {
      return type.cast(new TransactionCounters(session(DatabaseCounters.class)));
    }
    if (type == LargeObjectSource.class) {
      return type.cast(new NoLargeObjects());
    }
    if (type == ClusterAccess.class) {
      return type.cast(new FakeCluster());
    }
    if (type == SessionDirectory.class) {
      return type.cast(new OpenSessions());
    }
    return type.cast(type == TableAccess.class ? new SampleTables() : this);
  }

  /** Queries as they are stored, since there is no binder here. */
  @Override
  public ShownQueries shownQueries() {
    return new ShownQueries() {
      @Override
      public String statement(Statement statement, RoutineEntry routine, NamesInQuery present) {
        return Deparser.statement(statement, present, Layout.LINES);
      }

      @Override
      public String returned(
          Expression value, RoutineEntry routine, NamesInQuery present, Layout layout) {
        return Deparser.expression(value, present, layout);
      }

      @Override
      public RuleWording rule(Relation relation, TriggerEntry.Event event) {
        throw new UnsupportedOperationException("the sample has no rules");
      }

      @Override
      public String query(
          SelectStatement query, List<String> columns, NamesInQuery present, Layout layout) {
        return Deparser.query(query, present, layout);
      }

      @Override
      public String condition(SelectStatement query, NamesInQuery present) {
        throw new UnsupportedOperationException("policies");
      }
    };
  }
}
