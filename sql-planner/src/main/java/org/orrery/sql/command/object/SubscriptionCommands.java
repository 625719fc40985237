package org.orrery.sql.command.object;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.orrery.base.error.Notice;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.sql.catalog.SubscriptionEntry;
import org.orrery.sql.parser.ast.ObjectKind;
import org.orrery.sql.parser.ast.ObjectStatement;
import org.orrery.sql.parser.ast.ObjectStatement.SubscriptionChange;
import org.orrery.sql.parser.ast.Option;
import org.orrery.sql.session.Roles;
import org.orrery.sql.session.SessionAccess;

/** CREATE and ALTER SUBSCRIPTION, as far as they work without a connection to the publisher. */
final class SubscriptionCommands {

  private static final String SLOT = "slot_name";
  private static final String ON = "t";
  private static final Set<String> OF_ALTER =
      Set.of(SLOT, "synchronous_commit", "binary", "streaming", "disable_on_error");
  private static final Set<String> OF_CREATE =
      Set.of(
          SLOT,
          "synchronous_commit",
          "binary",
          "streaming",
          "disable_on_error",
          "two_phase",
          "connect",
          "enabled",
          "create_slot",
          "copy_data");
  private static final Pattern SETTING =
      Pattern.compile("\\s*+([^\\s=]*+)\\s*+(?:(=)\\s*+(?:'(?:[^'\\\\]++|\\\\.)*+'|\\S*+))?\\s*+");

  private final SessionAccess session;
  private final NamedObjects named;

  SubscriptionCommands(SessionAccess session) {
    this.session = session;
    this.named = new NamedObjects(session);
  }

  static OrreryException notConnecting() {
    return OrreryException.notSupported("connecting to a publisher is not supported");
  }

  void create(ObjectStatement.CreateSubscription create) {
    Map<String, String> options = options(create.options(), OF_CREATE);
    boolean connects = ON.equals(options.getOrDefault("connect", ON));
    boolean hasNoSlot = "".equals(options.get(SLOT));
    for (String other : List.of("enabled", "create_slot", "copy_data")) {
      boolean needsSlot = hasNoSlot && !other.equals("copy_data");
      if (ON.equals(options.get(other)) && (!connects || needsSlot)) {
        throw syntax(
            "%s and %s = true are mutually exclusive options"
                .formatted(connects ? "slot_name = NONE" : "connect = false", other));
      }
      if (connects && needsSlot && !options.containsKey(other)) {
        throw syntax("subscription with slot_name = NONE must also set " + other + " = false");
      }
    }
    if (connects && ON.equals(options.getOrDefault("create_slot", ON))) {
      session.refuseBlock("CREATE SUBSCRIPTION ... WITH (create_slot = true)");
    }
    if (!session.currentRole().isSuperuser()) {
      throw Roles.denied("must be superuser to create subscriptions");
    }
    named.requireFree(ObjectKind.SUBSCRIPTION, create.name());
    var subscription =
        new SubscriptionEntry(
            named.newOid(),
            create.name(),
            session.currentRole().oid(),
            checked(create.connection()),
            distinct(create.publications()),
            create.name(),
            Map.of());
    if (connects) {
      throw notConnecting().withHint("A subscription can be defined WITH (connect = false).");
    }
    named.put(subscription.withOptions(options));
    session.notice(
        Notice.warning(
            SqlState.WARNING,
            "tables were not subscribed, you will have to run ALTER SUBSCRIPTION ... REFRESH"
                + " PUBLICATION to subscribe the tables"));
  }

  void alter(ObjectStatement.AlterSubscription alter) {
    var subscription = (SubscriptionEntry) named.owned(ObjectKind.SUBSCRIPTION, alter.name());
    named.put(
        switch (alter.change()) {
          case OPTIONS -> subscription.withOptions(options(alter.options(), OF_ALTER));
          case SKIP -> {
            Map<String, String> options = options(alter.options(), Set.of("lsn"));
            if (!session.currentRole().isSuperuser()) {
              throw Roles.denied("must be superuser to skip transaction");
            }
            yield subscription.withOptions(options);
          }
          case CONNECTION ->
              subscription.withSource(
                  checked(alter.values().getFirst()), subscription.publications());
          case SET_PUBLICATION, ADD_PUBLICATION, DROP_PUBLICATION ->
              subscription.withSource(subscription.connection(), publications(subscription, alter));
          case REFRESH ->
              throw disabled(
                  "ALTER SUBSCRIPTION ... REFRESH is not allowed for disabled subscriptions");
          case ENABLE ->
              throw subscription.slot() == null
                  ? disabled("cannot enable subscription that does not have a slot name")
                  : notConnecting();
          case DISABLE -> subscription;
        });
  }

  private static List<String> publications(
      SubscriptionEntry subscription, ObjectStatement.AlterSubscription alter) {
    Map<String, String> options = options(alter.options(), Set.of("refresh", "copy_data"));
    boolean isDrop = alter.change() == SubscriptionChange.DROP_PUBLICATION;
    var names =
        new ArrayList<>(
            alter.change() == SubscriptionChange.SET_PUBLICATION
                ? List.<String>of()
                : subscription.publications());
    for (String name : distinct(alter.values())) {
      if (names.contains(name) != isDrop) {
        throw OrreryException.of(
            isDrop ? SqlState.INVALID_OBJECT_DEFINITION : SqlState.DUPLICATE_OBJECT,
            "publication \"%s\" is %s in subscription \"%s\"",
            name,
            isDrop ? "not" : "already",
            subscription.name());
      }
      boolean _ = isDrop ? names.remove(name) : names.add(name);
    }
    if (names.isEmpty()) {
      throw OrreryException.of(
          SqlState.INVALID_OBJECT_DEFINITION,
          "cannot drop all the publications from a subscription");
    }
    if (ON.equals(options.getOrDefault("refresh", ON))) {
      throw disabled("ALTER SUBSCRIPTION with refresh is not allowed for disabled subscriptions")
          .withHint(
              "Use ALTER SUBSCRIPTION ... "
                  + alter.change().name().replace('_', ' ')
                  + " ... WITH (refresh = false).");
    }
    return names;
  }

  private static OrreryException disabled(String message) {
    return OrreryException.of(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "%s", message);
  }

  private static OrreryException syntax(String message) {
    return OrreryException.of(SqlState.SYNTAX_ERROR, "%s", message);
  }

  private static List<String> distinct(List<String> publications) {
    for (String name : publications) {
      if (publications.indexOf(name) != publications.lastIndexOf(name)) {
        throw OrreryException.of(
            SqlState.DUPLICATE_OBJECT, "publication name \"%s\" used more than once", name);
      }
    }
    return publications;
  }

  /** A connection string is a URI, or settings that each have a value. */
  private static String checked(String connection) {
    Matcher setting = SETTING.matcher(connection);
    while (!connection.matches("(?s)postgres(ql)?://.*") && setting.find()) {
      if (setting.group(2) == null && !setting.group(1).isEmpty()) {
        throw syntax(
            "invalid connection string syntax: missing \"=\" after \""
                + setting.group(1)
                + "\" in connection info string\n");
      }
    }
    return connection;
  }

  private static Map<String, String> options(List<Option> written, Set<String> known) {
    var values = new HashMap<String, String>();
    for (Option option : written) {
      if (!known.contains(option.name())) {
        throw syntax("unrecognized subscription parameter: \"" + option.name() + "\"");
      }
      if (values.put(option.name(), value(option)) != null) {
        throw Option.conflict().at(option.position());
      }
    }
    return values;
  }

  private static String value(Option option) {
    if (!Set.of(SLOT, "synchronous_commit", "lsn").contains(option.name())) {
      return option.isOn() ? ON : "f";
    }
    String text = option.text();
    if (text == null) {
      throw syntax(option.name() + " requires a parameter");
    }
    return option.name().equals(SLOT)
        ? slot(text)
        : option.name().equals("lsn") ? position(text) : commitMode(text);
  }

  private static String slot(String name) {
    if (name.isEmpty()) {
      throw OrreryException.of(SqlState.INVALID_NAME, "replication slot name \"\" is too short");
    }
    if (!name.matches("[a-z0-9_]+")) {
      throw OrreryException.of(
              SqlState.INVALID_NAME,
              "replication slot name \"%s\" contains invalid character",
              name)
          .withHint(
              "Replication slot names may only contain lower case letters, numbers, and the"
                  + " underscore character.");
    }
    if (name.length() > 63) {
      throw OrreryException.of(
          SqlState.NAME_TOO_LONG, "replication slot name \"%s\" is too long", name);
    }
    return name.equals("none") ? "" : name;
  }

  private static String position(String lsn) {
    if (lsn.equals("none")) {
      return "0/0";
    }
    if (!lsn.matches("\\p{XDigit}{1,8}/\\p{XDigit}{1,8}")) {
      throw OrreryException.of(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type pg_lsn: \"%s\"",
          lsn);
    }
    if (lsn.matches("0+/0+")) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "invalid WAL location (LSN): %s", lsn);
    }
    return lsn;
  }

  private static String commitMode(String mode) {
    if (!mode.matches("(?i)local|remote_write|remote_apply|on|off|true|false|yes|no|1|0")) {
      throw OrreryException.of(
              SqlState.INVALID_PARAMETER_VALUE,
              "invalid value for parameter \"synchronous_commit\": \"%s\"",
              mode)
          .withHint("Available values: local, remote_write, remote_apply, on, off.");
    }
    return mode;
  }
}
