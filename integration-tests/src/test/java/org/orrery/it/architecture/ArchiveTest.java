package org.orrery.it.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The archive of {@code -Pdist} has what its manual, its launcher and its unit count on. */
class ArchiveTest {
  private static final Path ROOT = SourceTree.root();
  private static final String JAR = "lib/orrery.jar";

  private static List<String> all(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(each -> each.group(1)).toList();
  }

  /** The source of each entry; a folder's entry ends with a slash. */
  private static Map<String, Path> entries() {
    String descriptor =
        SourceTree.read(ROOT.resolve("server/src/dist/archive.xml"))
            .replace("${project.basedir}", "server")
            .replace("${project.build.directory}", "server/target");
    Map<String, Path> entries = new LinkedHashMap<>();
    for (String file : all("(?s)<file>(.*?)</file>", descriptor)) {
      Path source = ROOT.resolve(all("<source>(.*)<", file).getFirst()).normalize();
      List<String> folder = all("<outputDirectory>(.*)<", file);
      entries.put((folder.isEmpty() ? "" : folder.getFirst() + "/") + source.getFileName(), source);
    }
    for (String set : all("(?s)<fileSet>(.*?)</fileSet>", descriptor)) {
      Path folder = ROOT.resolve(all("<directory>(.*)<", set).getFirst());
      all("<include>([^*<]*)", set).forEach(name -> entries.put(name, folder.resolve(name)));
    }
    return entries;
  }

  @Test
  void theManualListsAllEntries() {
    String manual = SourceTree.read(ROOT.resolve("docs/operations.md"));
    String table = all("(?s)\\| in the archive \\|(.*?)\n\n", manual).getFirst();
    String firstColumn = String.join(" ", all("(?m)^\\|([^|]*)", table));

    assertThat(entries().keySet()).hasSameElementsAs(all("`([^`]+)`", firstColumn));
  }

  @Test
  void eachEntryHasItsSource() {
    Map<String, Path> entries = entries();

    // The jar is made after these tests.
    assertThat(entries.remove(JAR)).isEqualTo(ROOT.resolve("server/target/orrery.jar"));
    assertThat(entries.values()).allSatisfy(source -> assertThat(source).exists());
  }

  @Test
  void theLauncherAndTheUnitFindTheirFiles() {
    Map<String, Path> entries = entries();
    String unit = SourceTree.read(ROOT.resolve("server/src/dist/orrery.service"));

    assertThat(SourceTree.read(ROOT.resolve("orrery"))).contains("jar=$home/" + JAR);
    assertThat(all("/opt/orrery/([^/\\s]+/?)", unit)).isNotEmpty().isSubsetOf(entries.keySet());
  }
}
