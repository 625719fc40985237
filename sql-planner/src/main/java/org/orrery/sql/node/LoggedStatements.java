package org.orrery.sql.node;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.data.ByteSink;
import org.orrery.data.Vector;
import org.orrery.data.type.SqlType;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.sql.catalog.DatabaseEntry;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.log.SessionLog;
import org.orrery.sql.parser.ast.Statement;

/** What the log of a session shows of its statements. Thread: the session's. */
record LoggedStatements(
    SqlSession session, Statements statements, Portals portals, ClientChannel client)
    implements SessionLog.Source {

  /** Begins the log of a session, and says that it is open. */
  SessionLog open(DatabaseEntry database, RoleEntry role) {
    String who =
        "pid=%d user=%s database=%s client=%s"
            .formatted(
                client.processId(),
                SessionLog.value(role.name()),
                SessionLog.value(database.name()),
                address());
    var log =
        new SessionLog(
            session.settings(),
            session.node().clock(),
            session.node().rng(),
            who,
            client.isBackground(),
            this);
    Encryption encryption = client.encryption();
    log.connected(encryption == null ? "none" : encryption.version());
    return log;
  }

  private String address() {
    InetSocketAddress peer = client.peer();
    return peer == null ? "none" : peer.getAddress().getHostAddress() + ":" + peer.getPort();
  }

  @Override
  public @Nullable Statement prepared(String name) {
    return statements.has(name) ? statements.get(name).statement() : null;
  }

  @Override
  public List<@Nullable String> parameters(String portal) {
    List<SqlType> types = statements.currentTypes(portals.prepared(portal));
    List<@Nullable Object> values = portals.parameters(portal);
    List<@Nullable String> texts = new ArrayList<>();
    for (int i = 0; i < values.size(); i++) {
      texts.add(text(types.get(i), values.get(i)));
    }
    return texts;
  }

  private @Nullable String text(SqlType type, @Nullable Object value) {
    if (value == null) {
      return null;
    }
    Vector vector = Vector.of(type.kind(), value);
    var text = new ByteSink(64);
    type.codec().formatText(vector, 0, session.access().statement().format(), text);
    return text.toString();
  }
}
