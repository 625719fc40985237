package org.orrery.sql.routine.event;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogEntry;
import org.orrery.sql.catalog.CatalogKeys;
import org.orrery.sql.catalog.CatalogValue;
import org.orrery.sql.catalog.ColumnEntry;
import org.orrery.sql.catalog.CommentEntry;
import org.orrery.sql.catalog.ExtensionLinkEntry;
import org.orrery.sql.catalog.ForeignKeyEntry;
import org.orrery.sql.catalog.IndexEntry;
import org.orrery.sql.catalog.ObjectAddress;
import org.orrery.sql.catalog.PublishedSchemaEntry;
import org.orrery.sql.catalog.PublishedTableEntry;
import org.orrery.sql.catalog.Relation;
import org.orrery.sql.catalog.RowSecurityEntry;
import org.orrery.sql.catalog.SequenceEntry;
import org.orrery.sql.catalog.StorageSettingsEntry;
import org.orrery.sql.catalog.SystemClasses;
import org.orrery.sql.parser.ast.AlterStatement;
import org.orrery.sql.parser.ast.DdlStatement;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.QualifiedName;
import org.orrery.sql.parser.ast.RoleStatement;
import org.orrery.sql.parser.ast.Statement;
import org.orrery.sql.role.SecuredObject;
import org.orrery.sql.session.Names;
import org.orrery.sql.session.SessionAccess;
import org.orrery.storage.api.CatalogObject;

/**
 * Tells from the entries that a command writes which commands PostgreSQL would report for it: the
 * command itself, and implied commands, such as CREATE INDEX for a primary key.
 */
public final class CommandObjects {

  /**
   * A row of {@code pg_event_trigger_ddl_commands}.
   *
   * @param object null for commands about privileges
   * @param type the sort of objects, where {@code object} is null
   */
  public record Done(String tag, @Nullable ObjectAddress object, String type) {}

  private final SessionAccess session;
  private final Statement statement;
  private final String tag;
  private final Map<CatalogObject.Key, CatalogEntry> written = new LinkedHashMap<>();
  private final Set<Done> done = new LinkedHashSet<>();
  private CatalogValue before;
  private @Nullable ObjectAddress named;

  CommandObjects(SessionAccess session, Statement statement, String tag) {
    this.session = session;
    this.statement = statement;
    this.tag = tag;
    this.before = session.catalog();
  }

  /** The command is about to run. */
  void begin() {
    before = session.catalog();
    named =
        switch (statement) {
          case AlterStatement.AlterTable alter -> relation(alter.name(), null);
          case AlterStatement.AlterSequence alter -> relation(alter.name(), null);
          case AlterStatement.RenameMember rename when !rename.constraint() ->
              relation(rename.name(), rename.memberName());
          case AlterStatement.SetSchema set when tag.endsWith(" TABLE") ->
              relation(set.object().name(), null);
          case DdlStatement.RefreshMaterializedView refresh -> relation(refresh.name(), null);
          default -> null;
        };
  }

  private @Nullable ObjectAddress relation(QualifiedName name, @Nullable String column) {
    Relation relation = Names.find(session, name);
    if (relation == null) {
      IndexEntry index = Names.findIndex(session, name);
      return index == null ? null : ObjectAddress.of(index);
    }
    int number =
        relation.columns().stream()
            .filter(each -> each.name().equals(column))
            .mapToInt(ColumnEntry::number)
            .findAny()
            .orElse(0);
    return ObjectAddress.column(relation.oid(), number);
  }

  void add(List<CatalogEntry> entries) {
    entries.forEach(entry -> written.put(CatalogKeys.of(entry), entry));
  }

  List<Done> done() {
    return List.copyOf(done);
  }

  /** The command has run. */
  void end() {
    switch (statement) {
      case RoleStatement.GrantPrivileges grant ->
          done.add(
              new Done(
                  tag,
                  null,
                  grant.kind() == ObjectKind.SERVER ? "FOREIGN SERVER" : grant.kind().sql()));
      case RoleStatement.AlterDefaultPrivileges alter ->
          done.add(new Done(tag, null, alter.grant().kind().sql() + "S"));
      case DdlStatement.Comment _ -> written.values().forEach(this::comment);
      case AlterStatement.LinkToExtension link -> link(link);
      default -> {
        if (!tag.startsWith("DROP")) {
          definition();
        }
      }
    }
  }

  private void note(String commandTag, ObjectAddress object) {
    done.add(new Done(commandTag, object, ""));
  }

  private void link(AlterStatement.LinkToExtension link) {
    if (link.isMember()) {
      note(tag, ObjectAddress.of(Objects.requireNonNull(before.extension(link.extension()))));
      return;
    }
    for (CatalogEntry entry : written.values()) {
      if (entry instanceof ExtensionLinkEntry made) {
        note(tag, ObjectAddress.of(made.objectClassOid(), made.objectOid()));
      }
    }
  }

  private void comment(CatalogEntry entry) {
    if (entry instanceof CommentEntry now) {
      CommentEntry former = before.comment(now.classOid(), now.oid());
      Map<Integer, String> texts = former == null ? Map.of() : former.texts();
      int part =
          Stream.concat(texts.keySet().stream(), now.texts().keySet().stream())
              .filter(each -> !Objects.equals(texts.get(each), now.texts().get(each)))
              .findAny()
              .orElse(0);
      note(tag, new ObjectAddress(now.classOid(), now.oid(), part));
    }
  }

  private void definition() {
    List<CatalogEntry> entries =
        written.values().stream()
            .sorted(Comparator.comparing(CatalogEntry::oid, Integer::compareUnsigned))
            .toList();
    List<CatalogEntry> made =
        entries.stream().filter(each -> before.entry(CatalogKeys.of(each)) == null).toList();
    List<SequenceEntry> serials =
        made.stream()
            .filter(
                each ->
                    each instanceof SequenceEntry sequence
                        && sequence.tableOid() != 0
                        && !tag.endsWith("SEQUENCE"))
            .map(SequenceEntry.class::cast)
            .toList();
    serials.forEach(each -> note("CREATE SEQUENCE", ObjectAddress.of(each)));
    ObjectAddress subject =
        named != null
            ? named
            : subject(made.isEmpty() || tag.startsWith("ALTER") ? entries : made, entries);
    if (subject != null) {
      note(tag, subject);
    }
    for (CatalogEntry entry : made) {
      implied(entry, subject);
    }
    serials.forEach(each -> note("ALTER SEQUENCE", ObjectAddress.of(each)));
  }

  private void implied(CatalogEntry entry, @Nullable ObjectAddress subject) {
    boolean isInSchema = tag.equals("CREATE SCHEMA");
    boolean isOfTable = isInSchema || tag.equals("CREATE TABLE");
    switch (entry) {
      case IndexEntry _ when isOfTable && session.catalog().inheritance(entry.oid()) == null ->
          note("CREATE INDEX", ObjectAddress.of(entry));
      case ForeignKeyEntry key
          when isOfTable && session.catalog().inheritance(entry.oid()) == null ->
          note("ALTER TABLE", ObjectAddress.relation(key.tableOid()));
      case Relation relation when isInSchema ->
          note(
              "CREATE "
                  + SecuredObject.of(session.catalog(), relation).noun().toUpperCase(Locale.ROOT),
              ObjectAddress.of(entry));
      case PublishedTableEntry _, PublishedSchemaEntry _ when subject == null ->
          note(tag, ObjectAddress.of(entry));
      default -> {
        // PostgreSQL makes the rest without commands of their own.
      }
    }
  }

  /** The first written object of the sort that the tag names, preferring {@code likely}. */
  private @Nullable ObjectAddress subject(List<CatalogEntry> likely, List<CatalogEntry> all) {
    return Stream.concat(likely.stream(), all.stream())
        .flatMap(this::objects)
        .filter(this::isOfTag)
        .findFirst()
        .orElse(null);
  }

  /** The objects in an entry that differ from before. */
  private Stream<ObjectAddress> objects(CatalogEntry entry) {
    CatalogEntry former = before.entry(CatalogKeys.of(entry));
    return switch (entry) {
      case RowSecurityEntry security ->
          security.policies().stream()
              .filter(
                  each ->
                      !(former instanceof RowSecurityEntry old && old.policies().contains(each)))
              .map(each -> ObjectAddress.of(SystemClasses.PG_POLICY, each.oid()));
      case StorageSettingsEntry settings ->
          settings.statistics().stream()
              .filter(
                  each ->
                      !(former instanceof StorageSettingsEntry old
                          && old.statistics().contains(each)))
              .map(each -> ObjectAddress.of(SystemClasses.PG_STATISTIC_EXT, each.oid()));
      default -> Stream.ofNullable(ObjectAddress.ofEntry(entry));
    };
  }

  private boolean isOfTag(ObjectAddress object) {
    EventObject identity = EventObject.of(session, object);
    String type =
        identity == null ? "" : identity.type().replace('-', ' ').toUpperCase(Locale.ROOT);
    String sort = tag.substring(tag.indexOf(' ') + 1);
    return switch (sort) {
      case "TABLE AS", "INTO" -> type.equals("TABLE");
      case "TABLE" ->
          object.classOid() == SystemClasses.PG_CLASS
              && (tag.startsWith("ALTER") || type.equals(sort));
      case "FOREIGN TABLE" ->
          object.classOid() == SystemClasses.PG_CLASS && !type.equals("SEQUENCE");
      case "DOMAIN" -> type.equals("TYPE");
      case "ROUTINE" -> object.classOid() == SystemClasses.PG_PROC;
      case "STATISTICS" -> type.equals("STATISTICS OBJECT");
      default -> type.equals(sort);
    };
  }
}
