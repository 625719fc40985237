package org.orrery.sql.node;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.setting.SessionSettings;
import org.orrery.base.setting.SettingSource;
import org.orrery.base.setting.SettingValue;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.pgwire.spi.CarriedSession;
import org.orrery.sql.node.transaction.SessionTransaction;
import org.orrery.sql.parser.Dialect;
import org.orrery.sql.parser.PgParser;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.parser.ast.UtilityStatement;
import org.orrery.sql.session.RoleSwitch;

/**
 * What a session would have after a rollback, for the next leader. Whatever else outlasts a
 * transaction must be an {@link #obstacle}, so that no client loses it unawares.
 *
 * <pre>
 * identity        role OID i32, database OID i32, start in microseconds i64 (not from older nodes)
 * settings        the initial values, then those of SET; each: name, text, number f64, source
 * sequences       as SequenceValues writes them
 * block           a byte, while a transaction block is open
 * statement NAME  see CarriedStatement
 * </pre>
 */
final class CarriedState implements CarriedSession {

  /** A longer text is not sent back to the client's node. */
  static final int STATEMENT_CHARACTERS_MAX = 65_536;

  private static final String IDENTITY = "identity";
  private static final String SETTINGS = "settings";
  private static final String SEQUENCES = "sequences";
  private static final String BLOCK = "block";
  private static final String STATEMENT = "statement ";

  private final SqlSession session;
  private final SessionTransaction transaction;
  private final Statements statements;

  /** By name; null for a statement that is gone. */
  private final Map<String, @Nullable CarriedStatement> changedStatements = new LinkedHashMap<>();

  private final Set<String> longStatements = new HashSet<>();
  private SessionSettings.@Nullable Chosen toldSettings;
  private long toldSequenceChanges;
  private boolean isBlockTold;

  CarriedState(SqlSession session, SessionTransaction transaction, Statements statements) {
    this.session = session;
    this.transaction = transaction;
    this.statements = statements;
    statements.watch(this::changed);
  }

  private void changed(String name, @Nullable PreparedStatement prepared) {
    boolean isLong = prepared != null && prepared.sql().length() > STATEMENT_CHARACTERS_MAX;
    if (isLong) {
      longStatements.add(name);
    } else {
      longStatements.remove(name);
    }
    changedStatements.put(name, prepared == null || isLong ? null : new CarriedStatement(prepared));
  }

  @Override
  public @Nullable String describe(BiConsumer<String, byte[]> changes) {
    if (toldSettings == null) {
      changes.accept(IDENTITY, Wire.encode(this::writeIdentity));
    }
    SessionSettings.Chosen settings = session.settings().chosen();
    if (!settings.equals(toldSettings)) {
      changes.accept(SETTINGS, Wire.encode(sink -> write(settings, sink)));
      toldSettings = settings;
    }
    if (toldSequenceChanges != session.sequenceValues().changeCount()) {
      changes.accept(SEQUENCES, Wire.encode(session.sequenceValues()::write));
      toldSequenceChanges = session.sequenceValues().changeCount();
    }
    if (isBlockTold != transaction.isBlock()) {
      isBlockTold = !isBlockTold;
      changes.accept(BLOCK, new byte[isBlockTold ? 1 : 0]);
    }
    changedStatements.forEach(
        (name, now) -> changes.accept(STATEMENT + name, now == null ? new byte[0] : now.encode()));
    changedStatements.clear();
    return obstacle();
  }

  private @Nullable String obstacle() {
    if (hasTemporaryObjects()) {
      return "The session had temporary objects.";
    }
    if (session.portals().hasLasting()) {
      return "The session had an open cursor.";
    }
    if (session.locks().holdsForSession()) {
      return "The session held an advisory lock.";
    }
    if (session.channels().isListening()) {
      return "The session listened for notifications.";
    }
    if (session.access().randomNumbers().isSeeded()) {
      return "The session had called setseed.";
    }
    if (transaction.hasCommittedUnsynced()) {
      return "The session's last commits may be lost: synchronous_commit was off.";
    }
    return longStatements.isEmpty() ? null : "The session had a very long prepared statement.";
  }

  /** Those of the open transaction go with it, and those that it has dropped come back. */
  private boolean hasTemporaryObjects() {
    RunningSession access = session.access();
    return access.catalogOf(access.catalog().database()).schema(access.temporarySchemaName())
        != null;
  }

  private void writeIdentity(ByteSink sink) {
    sink.writeInt(session.userOid());
    sink.writeInt(session.access().catalog().database().oid());
    sink.writeLong(session.activity().startMicros());
  }

  private static void write(SessionSettings.Chosen settings, ByteSink sink) {
    for (Map<String, SettingValue> values : List.of(settings.initial(), settings.set())) {
      sink.writeInt(values.size());
      values.forEach(
          (name, value) -> {
            Wire.writeText(name, sink);
            Wire.writeText(value.text(), sink);
            sink.writeLong(Double.doubleToLongBits(value.number()));
            Wire.writeConstant(value.source(), sink);
          });
    }
  }

  private static Map<String, SettingValue> readValues(ByteBuffer source) {
    Map<String, SettingValue> values = new HashMap<>();
    for (int left = Wire.readLength(source); left > 0; left--) {
      values.put(
          Wire.readText(source),
          new SettingValue(
              Wire.readText(source),
              source.getDouble(),
              Wire.readConstant(source, SettingSource.class)));
    }
    return values;
  }

  @Override
  public void restore(Map<String, byte[]> parts) {
    parts.forEach(
        (name, value) -> {
          boolean isKnown = Wire.decode(value, "state of a session", from -> restore(name, from));
          if (!isKnown) {
            throw OrreryException.notSupported("\"%s\" of a session is of a later version", name);
          }
        });
    for (String setting : List.of(RoleSwitch.SESSION, RoleSwitch.ROLE)) {
      String role = session.settings().text(setting);
      if (RoleSwitch.check(session.access(), setting, role)
          != session.settings().identity(setting)) {
        throw replaced();
      }
    }
    // The client's node has all of this already.
    toldSettings = session.settings().chosen();
    toldSequenceChanges = session.sequenceValues().changeCount();
    if (isBlockTold) {
      transaction.beginLost(session.node().clock().wallMicros());
    }
    session.sync();
  }

  /** False for an unknown part. */
  private boolean restore(String name, ByteBuffer source) {
    switch (name) {
      case IDENTITY -> {
        if (source.getInt() != session.userOid()
            || source.getInt() != session.access().catalog().database().oid()) {
          throw replaced();
        }
        if (source.hasRemaining()) {
          session.activityReport().resumed(source.getLong());
        }
      }
      case SETTINGS ->
          session
              .settings()
              .restore(new SessionSettings.Chosen(readValues(source), readValues(source)));
      case BLOCK -> isBlockTold = true;
      case SEQUENCES -> session.sequenceValues().read(source);
      default -> {
        if (!name.startsWith(STATEMENT)) {
          return false;
        }
        String own = name.substring(STATEMENT.length());
        statements.restore(CarriedStatement.read(own, source, session.access().catalog()));
      }
    }
    return true;
  }

  private static OrreryException replaced() {
    return OrreryException.of(
        SqlState.INVALID_AUTHORIZATION_SPECIFICATION,
        "another role or database has the name of the session's");
  }

  /** The lost transaction may have changed how strings are read, so both ways count. */
  @Override
  public boolean mayEndTransaction(String sql) {
    boolean isRead = false;
    for (Dialect dialect : List.of(Dialect.STANDARD, new Dialect(true, false))) {
      try {
        if (PgParser.parse(sql, dialect).stream().anyMatch(each -> ends(each.statement()))) {
          return true;
        }
        isRead = true;
      } catch (OrreryException e) {
        // Nothing runs of a text with a syntax error.
        if (e.state() != SqlState.SYNTAX_ERROR) {
          return true;
        }
      }
    }
    // The former leader's version may have read it.
    return !isRead;
  }

  @Override
  public boolean endsTransaction(String name) {
    return statements.has(name) && ends(statements.get(name).statement());
  }

  private boolean ends(@Nullable Statement statement) {
    return switch (statement) {
      case UtilityStatement.Transaction control ->
          switch (control.kind()) {
            case COMMIT, ROLLBACK, PREPARE -> true;
            default -> false;
          };
      // The protocol can prepare any statement, also another EXECUTE.
      case UtilityStatement.Execute execute ->
          statements.has(execute.name())
              && statements.get(execute.name()).statement() instanceof UtilityStatement;
      case null, default -> false;
    };
  }

  @Override
  public void setRepeating(boolean isRepeating) {
    session.repetition().setRepeating(isRepeating);
  }
}
