package org.orrery.sql.function.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.text.FoldedText;

/** Reads a file of affixes, in Ispell's or Hunspell's format, and the words that go with it. */
public final class SpellingFiles {

  private static final String ANYWHERE = "" + Spelling.BEGIN + Spelling.MIDDLE + Spelling.LAST;

  /** An affix that may stand inside a compound; no mark that is kept. */
  private static final char PERMITTED = 'P';

  /** The marks that Hunspell's options give to the words and affixes with a flag. */
  private static final Map<String, String> OPTIONS =
      Map.of(
          "COMPOUNDFLAG", ANYWHERE,
          "COMPOUNDBEGIN", "" + Spelling.BEGIN,
          "COMPOUNDMIDDLE", "" + Spelling.MIDDLE,
          "COMPOUNDLAST", "" + Spelling.LAST,
          "COMPOUNDEND", "" + Spelling.LAST,
          "ONLYINCOMPOUND", "" + Spelling.ONLY,
          "COMPOUNDPERMITFLAG", "" + PERMITTED,
          "COMPOUNDFORBIDFLAG", "" + Spelling.FORBIDDEN);

  private static final Pattern BLANKS = Pattern.compile("\\s+");
  private static final Pattern LETTER = Pattern.compile("\\[([^]]*)]|([^\\[])|\\[");
  private static final Pattern ISPELL_FLAG =
      Pattern.compile("(?i)flag\\s*([*~]?)\\\\?(\\S)(?:[:#\\s].*)?");
  private static final Pattern ISPELL_RULE =
      Pattern.compile("([^>]+)>(?:-([^,]+),)?(?:-|([^,-][^,]*))");

  private final Map<String, List<Spelling.Affix>> prefixes = new HashMap<>();
  private final Map<String, List<Spelling.Affix>> suffixes = new HashMap<>();

  /** The marks of the classes of affixes, by their flags. */
  private final Map<String, Integer> classes = new HashMap<>();

  /** The marks that concern compounds, by their flags. */
  private final Map<String, String> roles = new HashMap<>();

  /** Lists of flags that are named by their numbers; the first entry is their count. */
  private final List<String> aliases = new ArrayList<>();

  private String flagForm = "default";

  private SpellingFiles() {}

  /**
   * Reads the lines of both files, which are stripped and not empty.
   *
   * @throws OrreryException {@code F0000} for a line that it cannot read
   */
  public static Spelling parse(List<String> affixLines, List<String> wordLines) {
    var files = new SpellingFiles();
    List<String> lines = affixLines.stream().filter(line -> !line.startsWith("#")).toList();
    if (lines.stream()
        .anyMatch(line -> line.matches("(PFX|SFX|FLAG|COMPOUNDFLAG)\\s+[^\\s*~][^:]*"))) {
      List<String[]> fields = lines.stream().map(line -> BLANKS.split(line, -1)).toList();
      fields.forEach(files::readOption);
      files.readHunspell(fields);
    } else {
      files.readIspell(lines);
    }
    return new Spelling(
        files.words(wordLines), files.prefixes, files.suffixes, !files.roles.isEmpty());
  }

  private void readOption(String[] fields) {
    String value = fields.length > 1 ? fields[1] : "";
    if (OPTIONS.containsKey(fields[0])) {
      roles.merge(value, OPTIONS.get(fields[0]), String::concat);
    } else if (fields[0].equals("AF")) {
      aliases.add(value);
    } else if (fields[0].equals("FLAG")) {
      if (!Set.of("default", "long", "num").contains(value)) {
        throw wrong(
            "Ispell dictionary supports only \"default\", \"long\", and \"num\" flag values");
      }
      flagForm = value;
    }
  }

  /**
   * A class begins with {@code SFX flag Y count}; its affixes are {@code SFX flag 0 s condition}.
   */
  private void readHunspell(List<String[]> lines) {
    String cross = "";
    for (String[] fields : lines) {
      boolean isSuffix = fields[0].equals("SFX");
      if (fields.length < 4 || !(isSuffix || fields[0].equals("PFX"))) {
        continue;
      }
      if (fields.length == 4) {
        cross = fields[2].equalsIgnoreCase("y") ? "" + Spelling.CROSS : "";
      } else {
        String[] added = fields[3].split("/", 2);
        String marks = cross + (added.length > 1 ? roles(flags(added[1])) : "");
        add(isSuffix, fields[1], orNone(fields[2]), orNone(added[0]), fields[4], marks);
      }
    }
  }

  private static String orNone(String text) {
    return text.equals("0") ? "" : text;
  }

  /** A class begins with {@code flag *A:}; its affixes are {@code condition > -stripped,added}. */
  private void readIspell(List<String> lines) {
    String section = "";
    String flag = "";
    String marks = "";
    for (String line : lines) {
      String small = FoldedText.of(line);
      var header = ISPELL_FLAG.matcher(line);
      if (small.matches("compoundwords\\s+controlled\\s+\\S.*")) {
        roles.put(BLANKS.split(line, 3)[2].substring(0, 1), ANYWHERE);
      } else if (small.startsWith("prefixes") || small.startsWith("suffixes")) {
        section = small;
      } else if (header.matches()) {
        flag = header.group(2);
        marks = header.group(1).replace('*', Spelling.CROSS).replace('~', Spelling.ONLY);
      } else if (!section.isEmpty() && small.contains(">")) {
        var rule = ISPELL_RULE.matcher(BLANKS.matcher(small.split("#", 2)[0]).replaceAll(""));
        if (!rule.matches()) {
          throw wrong("syntax error");
        }
        String stripped = Objects.requireNonNullElse(rule.group(2), "");
        String added = Objects.requireNonNullElse(rule.group(3), "");
        add(section.startsWith("s"), flag, stripped, added, rule.group(1), marks);
      }
    }
  }

  private void add(
      boolean isSuffix,
      String flag,
      String stripped,
      String added,
      String condition,
      String marks) {
    int number = Spelling.CLASS_FIRST + classes.size();
    // A mark is a character, so it is no half of a surrogate pair.
    classes.putIfAbsent(flag, number < Character.MIN_SURROGATE ? number : number + 0x800);
    var affix =
        new Spelling.Affix(
            Objects.requireNonNull(classes.get(flag)),
            FoldedText.of(stripped),
            letters(FoldedText.of(condition)),
            placed(marks, Spelling.has(marks, Spelling.ONLY) || Spelling.has(marks, PERMITTED)));
    (isSuffix ? suffixes : prefixes)
        .computeIfAbsent(FoldedText.of(added), _ -> new ArrayList<>())
        .add(affix);
  }

  private static List<String> letters(String condition) {
    var letters = new ArrayList<String>();
    for (var letter = LETTER.matcher(condition.equals(".") ? "" : condition); letter.find(); ) {
      if (letter.group().equals("[")) {
        throw wrong("invalid condition \"" + condition + "\"");
      }
      letters.add(letter.group(1) == null ? letter.group() : letter.group(1));
    }
    return letters;
  }

  /** What belongs in compounds and has no place in them may stand anywhere. */
  private static String placed(String marks, boolean isForCompounds) {
    return isForCompounds && ANYWHERE.chars().noneMatch(place -> Spelling.has(marks, place))
        ? marks + ANYWHERE
        : marks;
  }

  private List<String> flags(String written) {
    String text = written;
    if (!aliases.isEmpty() && !written.isEmpty()) {
      int number = written.matches("\\d{1,9}") ? Integer.parseInt(written) : aliases.size();
      if (number >= aliases.size()) {
        throw wrong("invalid affix alias \"" + written + "\"");
      }
      text = number == 0 ? "" : aliases.get(number);
    }
    if (flagForm.equals("num")) {
      return List.of(text.split(",", -1));
    }
    int length = flagForm.equals("long") ? 2 : 1;
    if (text.length() % length != 0) {
      throw wrong("invalid affix flag \"" + text + "\" with \"long\" flag value");
    }
    var flags = new ArrayList<String>();
    for (int at = 0; at < text.length(); at += length) {
      flags.add(text.substring(at, at + length));
    }
    return flags;
  }

  private String roles(List<String> flags) {
    return flags.stream().map(flag -> roles.getOrDefault(flag, "")).collect(Collectors.joining());
  }

  /** Reads lines such as {@code word/flags}. A word that comes twice gets the marks of both. */
  private Map<String, String> words(List<String> lines) {
    var words = new HashMap<String, String>();
    var marksByFlags = new HashMap<String, String>();
    for (String line : lines) {
      String[] parts = line.split("/", 2);
      String flags = parts.length > 1 ? BLANKS.split(parts[1], 2)[0] : "";
      words.merge(
          FoldedText.of(BLANKS.split(parts[0], 2)[0]),
          marksByFlags.computeIfAbsent(flags, this::marks),
          SpellingFiles::merged);
    }
    return words;
  }

  private String marks(String written) {
    List<String> flags = flags(written);
    String own = roles(flags);
    var marks = new StringBuilder(placed(own, Spelling.has(own, Spelling.ONLY)));
    flags.stream().map(classes::get).filter(Objects::nonNull).forEach(marks::appendCodePoint);
    return marks.toString();
  }

  private static String merged(String first, String second) {
    boolean standsAlone =
        !Spelling.has(first, Spelling.ONLY) || !Spelling.has(second, Spelling.ONLY);
    return standsAlone ? (first + second).replace("" + Spelling.ONLY, "") : first + second;
  }

  private static OrreryException wrong(String message) {
    return OrreryException.of(SqlState.CONFIG_FILE_ERROR, "%s", message);
  }
}
