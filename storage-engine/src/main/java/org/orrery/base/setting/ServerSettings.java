package org.orrery.base.setting;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values of the node: built-in, configuration file, {@code ALTER SYSTEM}, environment, command
 * line, each overruling those before it.
 *
 * <p>Thread: any. Readers see one consistent set; a reload swaps it whole.
 */
public final class ServerSettings implements SettingView {

  /** Beginning of the environment variables that set something. */
  public static final String ENVIRONMENT_PREFIX = "ORRERY_";

  private static final Logger LOG = LoggerFactory.getLogger(ServerSettings.class);

  /** Not for {@code ALTER SYSTEM}, whose file all nodes of a cluster have. */
  private static final Set<String> OF_ONE_NODE =
      Set.of("data_directory", "orrery.node", "orrery.peers", "orrery.node_listen_address");

  private final SettingsRegistry registry;
  private volatile Snapshot snapshot;
  private volatile @Nullable SettingFiles files;
  private volatile Runnable afterReload = () -> {};
  private volatile long reloadMicros;
  private volatile List<String> pendingNames = List.of();

  private ServerSettings(SettingsRegistry registry, Snapshot snapshot) {
    this.registry = registry;
    this.snapshot = snapshot;
  }

  /** The values at start. {@code layers} go from weak to strong by {@link SettingSource}. */
  public static ServerSettings at(
      SettingsRegistry registry, Map<SettingSource, Map<String, String>> layers) {
    return new ServerSettings(registry, Snapshot.of(registry, layers));
  }

  /** Changes whenever {@link #reload()} may have changed a value. */
  public Object version() {
    return snapshot;
  }

  /** Says where the files are, for {@link #alterSystem} and {@link #reload()}. */
  public void setFiles(SettingFiles newFiles) {
    files = newFiles;
  }

  private SettingFiles files() {
    SettingFiles known = files;
    if (known == null) {
      throw OrreryException.notSupported("this server has no configuration files");
    }
    return known;
  }

  /** Has an action run after each {@link #reload()}. */
  public void onReload(Runnable action) {
    afterReload = action;
  }

  /** Notes the time of a {@link #reload()}, as wall µs since 1970. */
  public void noteReload(long nowMicros) {
    reloadMicros = nowMicros;
  }

  /** The time that was last noted; 0 before the first. */
  public long reloadMicros() {
    return reloadMicros;
  }

  /** Reads the files again, as {@link #reload(Map, Map)}, and has the server follow. */
  public List<String> reload() {
    List<String> pending = reload(files().byHand(), files().bySystem());
    LOG.info("settings.reloaded");
    if (!pending.isEmpty()) {
      LOG.warn("settings.wait_for_restart names={}", String.join(",", pending));
    }
    afterReload.run();
    return pending;
  }

  /** As {@link #reload()}, if the file of {@code ALTER SYSTEM} is not what was last read. */
  public void reloadSystem() {
    if (!files().bySystem().equals(snapshot.layers.get(SettingSource.SYSTEM_FILE))) {
      var _ = reload();
    }
  }

  /**
   * {@code ALTER SYSTEM}: the value counts once the files are read again.
   *
   * @param name null for RESET ALL
   * @param value null for RESET
   */
  public synchronized void alterSystem(@Nullable String name, @Nullable String value) {
    files()
        .writeSystem(name == null ? Map.of() : afterAlterSystem(files().bySystem(), name, value));
  }

  /**
   * As {@link #alterSystem}, for a setting that may change while the server runs. The new value
   * counts at once, and other changes of the files still wait for a reload.
   *
   * @param change makes the new value of the present one
   * @throws OrreryException {@code 55P02} when the environment or the command line overrules it
   */
  public synchronized void alterNow(String name, UnaryOperator<String> change) {
    String old = value(name).text();
    String text = change.apply(old);
    if (text.equals(old)) {
      return;
    }
    if (isSetAtStart(name)) {
      throw OrreryException.of(
              SqlState.CANT_CHANGE_RUNTIME_PARAM, "parameter \"%s\" cannot be changed now", name)
          .withDetail("It was set when the server was started.");
    }
    alterSystem(name, text);
    Map<SettingSource, Map<String, String>> layers = snapshot.layers;
    var _ =
        reload(
            layers.getOrDefault(SettingSource.FILE, Map.of()),
            afterAlterSystem(layers.getOrDefault(SettingSource.SYSTEM_FILE, Map.of()), name, text));
  }

  /** Whether the environment or the command line has set a value, so that no file changes it. */
  public boolean isSetAtStart(String name) {
    return value(name).source().compareTo(SettingSource.SYSTEM_FILE) > 0;
  }

  /** Values of the environment under the names of settings; variables of other names are left. */
  public static Map<String, String> fromEnvironment(
      SettingsRegistry registry, Map<String, String> environment) {
    Map<String, String> values = new TreeMap<>();
    for (Setting setting : registry.all()) {
      String variable =
          ENVIRONMENT_PREFIX + setting.name().toUpperCase(Locale.ROOT).replace('.', '_');
      String value = environment.get(variable);
      if (value != null) {
        values.put(SettingsRegistry.key(setting.name()), value);
      }
    }
    return values;
  }

  /**
   * Reads the files again. Only settings that may change while the server runs take their new
   * value.
   *
   * @return names whose new value waits for a restart
   */
  synchronized List<String> reload(Map<String, String> file, Map<String, String> system) {
    Map<SettingSource, Map<String, String>> layers = new EnumMap<>(snapshot.layers);
    layers.put(SettingSource.FILE, Map.copyOf(file));
    layers.put(SettingSource.SYSTEM_FILE, Map.copyOf(system));
    Snapshot next = Snapshot.of(registry, layers);
    List<String> pending = new ArrayList<>();
    for (Setting setting : registry.all()) {
      String key = SettingsRegistry.key(setting.name());
      if (setting.context() == SettingContext.POSTMASTER) {
        SettingValue old = snapshot.get(setting);
        if (!old.text().equals(next.get(setting).text())) {
          pending.add(setting.name());
          next.values.put(key, old);
        }
      }
    }
    snapshot = next;
    pendingNames = List.copyOf(pending);
    return pending;
  }

  /** Whether the last reload has found a new value that waits for a restart. */
  public boolean waitsForRestart(Setting setting) {
    return pendingNames.contains(setting.name());
  }

  /**
   * The values that {@code ALTER SYSTEM} should write after one more change; the caller writes
   * {@link ConfFile#render} of them.
   *
   * @param written what it has written until now
   * @param value null for RESET
   */
  Map<String, String> afterAlterSystem(
      Map<String, String> written, String name, @Nullable String value) {
    Setting setting = registry.find(name);
    if (setting == null) {
      throw SettingsRegistry.unrecognized(name);
    }
    if (setting.context() == SettingContext.INTERNAL
        || OF_ONE_NODE.contains(SettingsRegistry.key(setting.name()))) {
      throw OrreryException.of(
          SqlState.CANT_CHANGE_RUNTIME_PARAM, "parameter \"%s\" cannot be changed", setting.name());
    }
    Map<String, String> next = new TreeMap<>(written);
    String key = SettingsRegistry.key(setting.name());
    if (value == null) {
      next.remove(key);
    } else {
      ValueReader.read(setting, name, value, value(name).text(), SettingSource.SYSTEM_FILE);
      next.put(key, value);
    }
    return next;
  }

  @Override
  public SettingsRegistry registry() {
    return registry;
  }

  @Override
  public SettingValue value(String name) {
    SettingValue value = find(name);
    if (value == null) {
      throw SettingsRegistry.unrecognized(name);
    }
    return value;
  }

  /** The value, or null when the name is neither declared nor set. */
  @Nullable SettingValue find(String name) {
    Setting declared = registry.find(name);
    return declared == null
        ? snapshot.values.get(SettingsRegistry.key(name))
        : snapshot.get(declared);
  }

  @Override
  public Setting setting(String name) {
    if (find(name) == null) {
      throw SettingsRegistry.unrecognized(name);
    }
    return registry.resolve(name);
  }

  @Override
  public Collection<Setting> listed() {
    return registry.all().stream().filter(s -> !s.is(Setting.Flag.HIDDEN)).toList();
  }

  /** One consistent set of values. */
  private static final class Snapshot {

    private final Map<SettingSource, Map<String, String>> layers;
    private final Map<String, SettingValue> values;

    private Snapshot(
        Map<SettingSource, Map<String, String>> layers, Map<String, SettingValue> values) {
      this.layers = layers;
      this.values = values;
    }

    static Snapshot of(SettingsRegistry registry, Map<SettingSource, Map<String, String>> layers) {
      Map<String, SettingValue> values = new HashMap<>();
      for (Setting setting : registry.all()) {
        String builtIn = setting.builtIn();
        boolean isNumber =
            setting.type() == SettingType.INTEGER || setting.type() == SettingType.REAL;
        double number = isNumber ? Double.parseDouble(builtIn) : builtIn.equals("on") ? 1 : 0;
        values.put(
            SettingsRegistry.key(setting.name()),
            new SettingValue(builtIn, number, SettingSource.DEFAULT));
      }
      Map<SettingSource, Map<String, String>> ordered = new EnumMap<>(SettingSource.class);
      ordered.putAll(layers);
      ordered.forEach((source, layer) -> apply(registry, values, source, layer));
      return new Snapshot(ordered, values);
    }

    private static void apply(
        SettingsRegistry registry,
        Map<String, SettingValue> values,
        SettingSource source,
        Map<String, String> layer) {
      layer.forEach(
          (name, text) -> {
            Setting setting = registry.resolve(name);
            if (setting.context() == SettingContext.INTERNAL) {
              throw OrreryException.of(
                  SqlState.CANT_CHANGE_RUNTIME_PARAM,
                  "parameter \"%s\" cannot be changed",
                  setting.name());
            }
            String key = SettingsRegistry.key(setting.name());
            SettingValue old = values.get(key);
            String current = old == null ? "" : old.text();
            values.put(key, ValueReader.read(setting, name, text, current, source));
          });
    }

    SettingValue get(Setting declared) {
      SettingValue value = values.get(SettingsRegistry.key(declared.name()));
      if (value == null) {
        throw SettingsRegistry.unrecognized(declared.name());
      }
      return value;
    }
  }
}
