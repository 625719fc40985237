package org.orrery.sql.command.type;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Supplier;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.type.EnumLabels;
import org.orrery.data.type.EnumLabels.Label;
import org.orrery.data.type.SqlType;
import org.orrery.sql.catalog.CatalogChange;
import org.orrery.sql.catalog.TypeEntry;
import org.orrery.sql.parser.ast.AlterStatement.AddEnumValue;
import org.orrery.sql.parser.ast.AlterStatement.RenameEnumValue;
import org.orrery.sql.parser.ast.DdlStatement.CreateEnum;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.session.SessionAccess;
import org.orrery.sql.table.TypeChange;
import org.orrery.storage.api.lock.LockMode;

/** CREATE TYPE … AS ENUM, ALTER TYPE … ADD VALUE and RENAME VALUE. */
public final class EnumCommands {

  private static final int LABEL_BYTES_MAX = 63;

  /** While two neighbours are further apart, a new value gets the number in their middle. */
  private static final long HALVED_ROOM_MIN = 1 << 18;

  private final SessionAccess session;

  public EnumCommands(SessionAccess session) {
    this.session = session;
  }

  /** CREATE TYPE name AS ENUM. */
  public String create(CreateEnum create) {
    var seen = new HashSet<String>();
    for (String label : create.labels()) {
      checkLength(label);
      if (!seen.add(label)) {
        throw OrreryException.of(
                SqlState.UNIQUE_VIOLATION,
                "duplicate key value violates unique constraint \"pg_enum_typid_label_index\"")
            .withDetail("Label \"" + label + "\" is given twice.");
      }
    }
    new TypeCommands(session)
        .define(create.name(), new TypeEntry.Enumeration(EnumLabels.numbered(create.labels())));
    return "CREATE TYPE";
  }

  private static void checkLength(String label) {
    if (label.getBytes(StandardCharsets.UTF_8).length > LABEL_BYTES_MAX) {
      throw OrreryException.of(SqlState.INVALID_NAME, "invalid enum label \"%s\"", label)
          .withDetail("Labels must be " + LABEL_BYTES_MAX + " bytes or less.");
    }
  }

  /** An enum's values with the type they are of. */
  private record Found(TypeEntry type, List<Label> labels) {

    int indexOf(String label) {
      for (int i = 0; i < labels.size(); i++) {
        if (labels.get(i).name().equals(label)) {
          return i;
        }
      }
      return -1;
    }
  }

  private Found find(QualifiedName name) {
    TypeEntry type =
        TypeCommands.owned(
            session, name, SqlType.Variety.ENUM, "an enum", LockMode.SHARE_UPDATE_EXCLUSIVE);
    return new Found(type, ((TypeEntry.Enumeration) type.definition()).labels());
  }

  /** ALTER TYPE … ADD VALUE. */
  public String add(AddEnumValue add) {
    checkLength(add.label());
    Found found = find(add.type());
    List<Label> labels = found.labels();
    if (found.indexOf(add.label()) >= 0) {
      String message = "enum label \"" + add.label() + "\" already exists";
      if (!add.ifNotExists()) {
        throw OrreryException.of(SqlState.DUPLICATE_OBJECT, "%s", message);
      }
      TypeCommands.notice(session, SqlState.DUPLICATE_OBJECT, message + ", skipping");
      return "ALTER TYPE";
    }
    int at = labels.size();
    String neighbor = add.neighbor();
    if (neighbor != null) {
      int index = found.indexOf(neighbor);
      if (index < 0) {
        throw noLabel(neighbor);
      }
      at = add.after() ? index + 1 : index;
    }
    var changed = new ArrayList<>(labels);
    changed.add(at, new Label(between(labels, at), add.label()));
    new TypeCommands(session).put(found.type().with(new TypeEntry.Enumeration(changed)));
    return "ALTER TYPE";
  }

  private static OrreryException noLabel(String label) {
    return OrreryException.of(
        SqlState.INVALID_PARAMETER_VALUE, "\"%s\" is not an existing enum label", label);
  }

  /** A number for a value that comes to stand at a place. */
  private static long between(List<Label> labels, int at) {
    long before = at == 0 ? 0 : labels.get(at - 1).number();
    if (at == labels.size()) {
      return before + EnumLabels.GAP;
    }
    long after = labels.get(at).number();
    if (at == 0) {
      return after - EnumLabels.GAP;
    }
    long room = after - before;
    if (room == 1) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "no more values fit between enum labels \"%s\" and \"%s\"",
          labels.get(at - 1).name(),
          labels.get(at).name());
    }
    if (room > HALVED_ROOM_MIN) {
      return before + room / 2;
    }
    // Values keep coming beside one label, such as 'other', so the room is left on that side.
    long below = at == 1 ? EnumLabels.GAP : before - labels.get(at - 2).number();
    long above = at + 1 == labels.size() ? EnumLabels.GAP : labels.get(at + 1).number() - after;
    if ((below > 2 * HALVED_ROOM_MIN) == (above > 2 * HALVED_ROOM_MIN)) {
      return before + room / 2;
    }
    long step = (long) Math.sqrt((double) room);
    return above > below ? before + step : after - step;
  }

  /** ALTER TYPE … RENAME VALUE. */
  public String rename(RenameEnumValue rename) {
    Found found = find(rename.type());
    int at = found.indexOf(rename.oldLabel());
    if (at < 0) {
      throw noLabel(rename.oldLabel());
    }
    checkLength(rename.newLabel());
    if (found.indexOf(rename.newLabel()) >= 0) {
      throw OrreryException.of(
          SqlState.DUPLICATE_OBJECT, "enum label \"%s\" already exists", rename.newLabel());
    }
    var changed = new ArrayList<>(found.labels());
    changed.set(at, new Label(changed.get(at).number(), rename.newLabel()));
    Supplier<CatalogChange> change =
        () ->
            new CatalogChange(session.catalog())
                .put(found.type().with(new TypeEntry.Enumeration(changed)));
    var labels = new TypeChange(session, List.of(found.type().oid()));
    boolean _ = labels.prepare(change);
    labels.apply(change.get());
    return "ALTER TYPE";
  }
}
