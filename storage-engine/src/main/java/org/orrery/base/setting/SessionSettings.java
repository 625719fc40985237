package org.orrery.base.setting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.limit.HeapGuard;

/**
 * The values of one session: the node's, its database's and role's, its start-up packet's, and what
 * {@code SET} changed, which is undone with its transaction or savepoint.
 *
 * <p>Thread: the session's.
 */
public final class SessionSettings implements SettingView {

  /** Decides whether a session may change a setting that says who it is. */
  @FunctionalInterface
  public interface IdentityGuard {

    /**
     * Refuses a change that the session may not make.
     *
     * @param value the new value; null for the one that the session began with
     * @return the OID of the role, which the value keeps: names may pass to other roles
     * @throws OrreryException {@code 42501}, {@code 22023} for a role that does not exist
     */
    int check(String setting, @Nullable String value);
  }

  /** Names asked for that are remembered. */
  private static final int ASKED_MAX = 1000;

  private static final SettingValue EMPTY = new SettingValue("", 0, SettingSource.SESSION);

  private final ServerSettings server;
  private Predicate<String> maySet;
  private IdentityGuard identityGuard = (_, _) -> 0;

  /** Values from before the session's first statement; what RESET goes back to. */
  private final Map<String, SettingValue> initial = new HashMap<>();

  /** Facts the session itself keeps, over which nobody has a say. */
  private final Map<String, SettingValue> facts = new HashMap<>();

  /** Names that the application has made up. They stay known, and empty, when their values go. */
  private final Set<String> madeUp = new HashSet<>();

  /** For {@link #chosen}; null when it has to be made anew. */
  private @Nullable Map<String, SettingValue> carried;

  private State state = new State(Map.of(), Map.of());

  /** One entry for each open transaction or savepoint: the state to go back to. */
  private final Deque<State> undo = new ArrayDeque<>();

  private final Map<String, String> lastReported = new HashMap<>();

  /**
   * Answers by the name asked for, while the server's version is the same. The threads of a
   * parallel query ask, too, while nothing changes.
   */
  private final Map<String, Answer> asked = new ConcurrentHashMap<>();

  private @Nullable Object askedServerVersion;

  /** The server's version when reports were last drained; null when one may have come since. */
  private @Nullable Object reportedServerVersion;

  /** A session that has not been started. */
  public SessionSettings(ServerSettings server, boolean isSuperuser) {
    this.server = server;
    this.maySet = _ -> isSuperuser;
  }

  /** The node's settings. */
  public ServerSettings server() {
    return server;
  }

  /**
   * Asks from now on, each time that it matters, whether the session may set a superuser's setting
   * of a name.
   */
  public void askRights(Predicate<String> whetherAllowed) {
    maySet = whetherAllowed;
  }

  /** Asks a guard from now on, whichever way a setting that says who the session is changes. */
  public void guardIdentity(IdentityGuard guard) {
    identityGuard = guard;
  }

  /**
   * Applies one value from before the session's first statement ({@link SettingSource#DATABASE} to
   * {@link SettingSource#CLIENT}, in their order).
   */
  public void setInitial(String name, String text, SettingSource source) {
    Setting setting = server.registry().resolve(name);
    checkContext(setting, name, true, source == SettingSource.CLIENT);
    String key = SettingsRegistry.key(setting.name());
    initial.put(key, ValueReader.read(setting, name, text, currentText(setting), source));
    beginAnew(state);
  }

  /** Says who the session is at first: a role by its name and OID. */
  public void setIdentity(String name, String role, int oid, SettingSource source) {
    initial.put(SettingsRegistry.key(name), identity(role, oid, source));
    beginAnew(state);
  }

  /** Goes on with a copy of a state after {@link #initial} has changed. */
  private void beginAnew(State next) {
    state = new State(next.session, next.local);
    carried = null;
    asked.clear();
    reportedServerVersion = null;
  }

  /** Goes on with another state, and forgets only the answers in which the two differ. */
  @SuppressWarnings("ReferenceEquality") // states share the maps that a change leaves alone
  private void become(State next) {
    State former = state;
    state = next;
    if (former.session != next.session) {
      forgetDifferences(former.session, next.session);
    }
    if (former.local != next.local) {
      forgetDifferences(former.local, next.local);
    }
  }

  private void forgetDifferences(Map<String, SettingValue> former, Map<String, SettingValue> next) {
    for (String key : former.keySet()) {
      if (!next.containsKey(key)) {
        forget(key);
      }
    }
    next.forEach(
        (key, value) -> {
          if (!value.equals(former.get(key))) {
            forget(key);
          }
        });
  }

  private void forget(String key) {
    asked.values().removeIf(answer -> answer.key.equals(key));
    Setting setting = server.registry().find(key);
    if (setting != null && setting.is(Setting.Flag.REPORTED)) {
      reportedServerVersion = null;
    }
  }

  private static SettingValue identity(String role, int oid, SettingSource source) {
    return new SettingValue(role, Integer.toUnsignedLong(oid), source);
  }

  /** OID of the role that a setting names; 0 for none. */
  public int identity(String name) {
    return (int) (long) value(name).number();
  }

  /** Records a fact such as {@code is_superuser} or the isolation of the running transaction. */
  public void setFact(String name, String text) {
    SettingValue known = facts.get(name);
    if (known != null && known.text().equals(text)) {
      return;
    }
    Setting setting = server.registry().resolve(name);
    String key = SettingsRegistry.key(setting.name());
    facts.put(
        key, ValueReader.read(setting, name, text, currentText(setting), SettingSource.COMPUTED));
    forget(key);
  }

  /**
   * {@code SET name = value}.
   *
   * @param isLocal whether it ends with the transaction
   * @throws OrreryException {@code 42704} unknown, {@code 22023} not a value of the setting, {@code
   *     55P02} not changeable now, {@code 42501} for superusers only
   */
  public void set(String name, String text, boolean isLocal) {
    Setting setting = server.registry().resolve(name);
    checkContext(setting, name, false, true);
    HeapGuard.keepsMore(madeUp.size());
    if (setting.is(Setting.Flag.FIXED) && !text.equals(currentText(setting))) {
      throw ValueReader.invalid(name, text)
          .withDetail("It cannot be changed in a running session.")
          .withHint("Change it in the configuration file or on the server's command line.");
    }
    put(
        setting,
        setting.is(Setting.Flag.IDENTITY)
            ? identity(text, identityGuard.check(setting.name(), text), SettingSource.SESSION)
            : ValueReader.read(setting, name, text, currentText(setting), SettingSource.SESSION),
        isLocal);
  }

  /** {@code SET name = a, b}: the list as one text, quoted as the setting wants it. */
  public void set(String name, List<String> parts, boolean isLocal) {
    set(name, flatten(server.registry().resolve(name), parts), isLocal);
  }

  private static String flatten(Setting setting, List<String> parts) {
    if (setting.is(Setting.Flag.QUOTED_LIST)) {
      return String.join(", ", parts.stream().map(IdentifierList::quote).toList());
    }
    if (parts.size() != 1 && !setting.is(Setting.Flag.LIST)) {
      throw OrreryException.of(
          SqlState.INVALID_PARAMETER_VALUE, "SET %s takes only one argument", setting.name());
    }
    return String.join(", ", parts);
  }

  /** {@code RESET name} and {@code SET name = DEFAULT}. */
  public void reset(String name, boolean isLocal) {
    Setting setting = server.registry().resolve(name);
    checkContext(setting, name, false, true);
    if (setting.is(Setting.Flag.IDENTITY)) {
      var _ = identityGuard.check(setting.name(), null);
    }
    SettingValue value = resetValue(setting);
    put(setting, value == null ? EMPTY : value, isLocal);
  }

  /** {@code RESET ALL}. */
  public void resetAll() {
    become(new State(neverReset(state.session), neverReset(state.local)));
  }

  /** The values that RESET ALL leaves, such as the role. */
  private Map<String, SettingValue> neverReset(Map<String, SettingValue> values) {
    Map<String, SettingValue> kept = new HashMap<>();
    values.forEach(
        (key, value) -> {
          Setting setting = server.registry().find(key);
          if (setting != null && setting.is(Setting.Flag.NO_RESET_ALL)) {
            kept.put(key, value);
          }
        });
    return kept;
  }

  /**
   * The session's own values, by key.
   *
   * @param initial what the session began with, and an empty value for each name made up since
   * @param set what SET has changed since
   */
  public record Chosen(Map<String, SettingValue> initial, Map<String, SettingValue> set) {}

  /** The values that a rollback would leave. Costs no copy, and neither does comparing them. */
  public Chosen chosen() {
    if (carried == null) {
      carried = new HashMap<>(initial);
      for (String key : madeUp) {
        if (server.find(key) == null) {
          carried.putIfAbsent(key, EMPTY);
        }
      }
    }
    return new Chosen(carried, (undo.isEmpty() ? state : undo.getLast()).session);
  }

  /**
   * Takes over the values of the same session on another node, which has checked them.
   *
   * @throws OrreryException {@code 42704} for a setting that this version does not have
   */
  public void restore(Chosen chosen) {
    chosen.initial.keySet().forEach(server.registry()::resolve);
    chosen.set.keySet().forEach(server.registry()::resolve);
    initial.clear();
    chosen.initial.forEach(
        (key, value) -> {
          if (value.equals(EMPTY)) {
            noteName(key);
          } else {
            initial.put(key, value);
          }
        });
    chosen.set.keySet().forEach(this::noteName);
    beginAnew(new State(Map.copyOf(chosen.set), Map.of()));
  }

  /** Changes whenever SET, RESET or the end of a transaction may have changed a value. */
  public Object version() {
    return state;
  }

  /**
   * Sets a value until the action given back has run. A SET in between outlasts that, a SET LOCAL
   * does not.
   *
   * @throws OrreryException as {@link #set}
   */
  @SuppressWarnings("ReferenceEquality") // a SET makes a new value, even of the same text
  public Runnable setWhile(String name, String text) {
    String key = SettingsRegistry.key(server.registry().resolve(name).name());
    SettingValue session = state.session.get(key);
    SettingValue local = state.local.get(key);
    set(name, text, true);
    return () -> {
      boolean wasSet = state.session.get(key) != session;
      become(new State(state.session, with(state.local, key, wasSet ? null : local)));
    };
  }

  /** Gives an action that undoes all that SET and RESET change from now on. */
  public Runnable keep() {
    State kept = state;
    return () -> become(kept);
  }

  private static Map<String, SettingValue> with(
      Map<String, SettingValue> values, String key, @Nullable SettingValue value) {
    Map<String, SettingValue> changed = new HashMap<>(values);
    if (value == null) {
      changed.remove(key);
    } else {
      changed.put(key, value);
    }
    return changed;
  }

  private void noteName(String key) {
    if (server.registry().find(key) == null && madeUp.add(key)) {
      carried = null;
    }
  }

  private void put(Setting setting, SettingValue value, boolean isLocal) {
    String key = SettingsRegistry.key(setting.name());
    noteName(key);
    become(
        isLocal
            ? new State(state.session, with(state.local, key, value))
            : new State(with(state.session, key, value), with(state.local, key, null)));
  }

  /**
   * The text of a value that sessions shall begin with, as SET gives it in parts.
   *
   * @throws OrreryException as {@link #set}
   */
  public String checked(String name, List<String> parts) {
    requireInitial(name);
    return text(name, parts);
  }

  /** Refuses a setting that the session may not store for sessions to begin with. */
  public void requireInitial(String name) {
    checkContext(server.registry().resolve(name), name, true, true);
  }

  /** The text of any setting's value that SET gives in parts. */
  public String text(String name, List<String> parts) {
    Setting setting = server.registry().resolve(name);
    String text = flatten(setting, parts);
    var _ = ValueReader.read(setting, name, text, currentText(setting), SettingSource.SESSION);
    return text;
  }

  /**
   * Refuses a setting that cannot be changed so.
   *
   * @param isStarting whether the session has yet to begin
   * @param isByUser whether the session's user asks for it
   */
  private void checkContext(Setting setting, String name, boolean isStarting, boolean isByUser) {
    switch (setting.context()) {
      case INTERNAL -> throw unchangeable("parameter \"" + name + "\" cannot be changed");
      case POSTMASTER ->
          throw unchangeable(
              "parameter \"" + name + "\" cannot be changed without restarting the server");
      case SIGHUP -> throw unchangeable("parameter \"" + name + "\" cannot be changed now");
      case SUPERUSER_BACKEND, BACKEND -> {
        if (!isStarting) {
          throw unchangeable("parameter \"" + name + "\" cannot be set after connection start");
        }
      }
      case SUPERUSER, USER -> {}
    }
    if (isByUser) {
      requireRightTo(name);
    }
  }

  /** Whether a setting is reserved for superusers, and the session may not set it. */
  public boolean lacksRightTo(String name) {
    Setting setting = server.registry().find(name);
    return setting != null
        && (setting.context() == SettingContext.SUPERUSER
            || setting.context() == SettingContext.SUPERUSER_BACKEND)
        && !maySet.test(setting.name());
  }

  /** Refuses with {@code 42501} a setting that the session {@link #lacksRightTo}. */
  public void requireRightTo(String name) {
    if (lacksRightTo(name)) {
      throw OrreryException.of(
          SqlState.INSUFFICIENT_PRIVILEGE, "permission denied to set parameter \"%s\"", name);
    }
  }

  private static OrreryException unchangeable(String message) {
    return OrreryException.of(SqlState.CANT_CHANGE_RUNTIME_PARAM, "%s", message);
  }

  /** A transaction or savepoint begins. */
  public void push() {
    undo.push(state);
  }

  /** The innermost transaction or savepoint ends with its changes kept. */
  public void commit() {
    undo.pop();
    if (undo.isEmpty() && !state.local.isEmpty()) {
      become(new State(state.session, Map.of()));
    }
  }

  /** The innermost transaction or savepoint ends with its changes undone. */
  public void rollback() {
    become(undo.pop());
  }

  /**
   * Reported settings whose value is another than when last asked, with that value as shown; all of
   * them the first time.
   */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  public Map<String, String> drainReports() {
    Object serverVersion = server.version();
    if (reportedServerVersion == serverVersion) {
      return Map.of();
    }
    reportedServerVersion = serverVersion;
    Map<String, String> changed = new LinkedHashMap<>();
    for (Setting setting : server.registry().reported()) {
      String shown = show(setting.name());
      if (!shown.equals(lastReported.put(setting.name(), shown))) {
        changed.put(setting.name(), shown);
      }
    }
    return changed;
  }

  @Override
  public SettingsRegistry registry() {
    return server.registry();
  }

  @Override
  public SettingValue value(String name) {
    SettingValue known = valueIfSet(name);
    SettingValue value = known == null ? find(name) : known;
    if (value == null) {
      throw SettingsRegistry.unrecognized(name);
    }
    return value;
  }

  /** A fast {@link #find}, which may give null for a made-up name that has no value now. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  private @Nullable SettingValue valueIfSet(String name) {
    Object serverVersion = server.version();
    if (askedServerVersion != serverVersion) {
      asked.clear();
      askedServerVersion = serverVersion;
    }
    Answer known = asked.get(name);
    if (known != null) {
      return known.value;
    }
    SettingValue value = find(name);
    if (asked.size() < ASKED_MAX) {
      asked.put(name, new Answer(keyOf(name), value));
    }
    return value;
  }

  /** The value that counts, or null when the name is neither declared nor set. */
  public @Nullable SettingValue find(String name) {
    String key = keyOf(name);
    for (Map<String, SettingValue> layer : List.of(facts, state.local, state.session, initial)) {
      SettingValue value = layer.get(key);
      if (value != null) {
        return value;
      }
    }
    SettingValue ofServer = server.find(name);
    return ofServer == null && madeUp.contains(key) ? EMPTY : ofServer;
  }

  private String keyOf(String name) {
    Setting declared = server.registry().find(name);
    return SettingsRegistry.key(declared == null ? name : declared.name());
  }

  /** What RESET goes back to; null for an application's setting that was never set before. */
  public @Nullable SettingValue resetValue(Setting setting) {
    SettingValue value = initial.get(SettingsRegistry.key(setting.name()));
    return value == null ? server.find(setting.name()) : value;
  }

  @Override
  public Setting setting(String name) {
    var _ = value(name);
    return server.registry().resolve(name);
  }

  @Override
  public Collection<Setting> listed() {
    Map<String, Setting> listed = new TreeMap<>();
    for (Setting setting : server.listed()) {
      listed.put(SettingsRegistry.key(setting.name()), setting);
    }
    for (Map<String, SettingValue> layer : List.of(initial, state.session, state.local)) {
      for (String key : layer.keySet()) {
        Setting setting = server.registry().resolve(key);
        if (!setting.is(Setting.Flag.HIDDEN)) {
          listed.putIfAbsent(key, setting);
        }
      }
    }
    return new ArrayList<>(listed.values());
  }

  private String currentText(Setting setting) {
    SettingValue current = find(setting.name());
    return current == null ? "" : current.text();
  }

  /** A value, and the key of its setting, which may be asked for in several spellings. */
  private record Answer(String key, @Nullable SettingValue value) {}

  /** What SET changed; both maps are never changed themselves. */
  private record State(Map<String, SettingValue> session, Map<String, SettingValue> local) {}
}
