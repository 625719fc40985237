package org.orrery.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.orrery.base.setting.ServerFacts;
import org.orrery.base.setting.ServerSettings;
import org.orrery.base.setting.Setting;
import org.orrery.base.setting.Setting.Flag;
import org.orrery.base.setting.SettingContext;
import org.orrery.base.setting.SettingsRegistry;

/**
 * What {@code docs/configuration.md} says of each setting is what its declaration says, and that is
 * what the code does: a setting acts when something reads it.
 */
class ConfigurationTest {

  /** A call that reads a setting, with its arguments. */
  private static final Pattern READ =
      Pattern.compile("\\.(?:text|isOn|number|real|value|find|show|get)\\(([^()]*)\\)");

  private static final Pattern WORD = Pattern.compile("\"([\\w.]+)\"|\\b([A-Z][A-Z_]+)\\b");
  private static final Pattern CONSTANT =
      Pattern.compile("static final String ([A-Z_]+) =\\s*\"([\\w.]+)\";");

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([\\w.]+)` \\| ([^|]*) \\| .* \\|$");
  private static final Pattern NAME = Pattern.compile("`([\\w.]+)`");
  private static final Pattern QUOTED = Pattern.compile("`(.*)`");

  private static final SettingsRegistry REGISTRY =
      SettingsRegistry.standard(new ServerFacts("0", "UTC", ""));

  private static Set<String> names(Predicate<Setting> which) {
    return REGISTRY.all().stream()
        .filter(setting -> setting.context() != SettingContext.INTERNAL)
        .filter(setting -> !setting.is(Flag.IDENTITY))
        .filter(which)
        .map(Setting::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The two parts of the page: settings with an effect, and settings without. */
  private static String[] page() {
    String text = SourceTree.read(SourceTree.root().resolve("docs/configuration.md"));
    return text.split("(?m)^## Settings with(out|) an? ?effect$|^## Settings without effect$", -1);
  }

  @Test
  void aSettingActsWhenSomethingReadsIt() {
    var read = new TreeSet<String>();
    for (Path file : SourceTree.javaFiles("main")) {
      // The declarations name every setting and read none.
      if (!file.endsWith("StandardSettings.java")) {
        addRead(SourceTree.read(file), read);
      }
    }

    assertThat(names(setting -> !setting.is(Flag.KEPT))).containsExactlyInAnyOrderElementsOf(read);
  }

  private static void addRead(String source, Set<String> names) {
    Map<String, String> constants = new HashMap<>();
    CONSTANT.matcher(source).results().forEach(m -> constants.put(m.group(1), m.group(2)));
    READ.matcher(source)
        .results()
        .flatMap(call -> WORD.matcher(call.group(1)).results())
        .map(word -> word.group(1) == null ? constants.get(word.group(2)) : word.group(1))
        .map(name -> name == null ? null : REGISTRY.find(name))
        .filter(setting -> setting != null && setting.context() != SettingContext.INTERNAL)
        .filter(setting -> !setting.is(Flag.IDENTITY))
        .forEach(setting -> names.add(setting.name()));
  }

  @Test
  void thePageTellsOfEverySettingThatActsAndItsDefault() {
    ServerSettings defaults = ServerSettings.at(REGISTRY, Map.of());
    Map<String, String> said = new TreeMap<>();
    Map<String, String> real = new TreeMap<>();
    ROW.matcher(page()[1])
        .results()
        .forEach(
            row -> {
              String name = row.group(1);
              var quoted = QUOTED.matcher(row.group(2).strip());
              boolean isValue = quoted.matches() || row.group(2).isBlank();
              said.put(name, isValue && quoted.matches() ? quoted.group(1) : "");
              // Where the default is described in words, it depends on the machine.
              real.put(name, isValue ? defaults.show(name) : "");
            });

    assertThat(said.keySet())
        .containsExactlyInAnyOrderElementsOf(names(setting -> !setting.is(Flag.KEPT)));
    assertThat(said).isEqualTo(real);
  }

  @Test
  void thePageListsEverySettingWithoutEffect() {
    String list = page()[2].substring(page()[2].toLowerCase(Locale.ROOT).indexOf("\nall of them:"));
    var said = new TreeSet<String>();
    NAME.matcher(list).results().forEach(match -> said.add(match.group(1)));

    assertThat(said).containsExactlyInAnyOrderElementsOf(names(setting -> setting.is(Flag.KEPT)));
  }
}
