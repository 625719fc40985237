package org.orrery.sql.contrib;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Lawrence Philips's Double Metaphone: the first four consonants of a name as it sounds, in a usual
 * and in an alternative pronunciation. Only letters of ASCII have a sound.
 */
final class DoubleMetaphone {

  private static final int CODE_LENGTH = 4;

  /**
   * The rules for each letter; the first one that matches at a place counts. A rule is a pattern,
   * whose match is used up, a sound, and the alternative sound if that is another. A dash is
   * silence. In patterns, {@code v} is a vowel, {@code c} is no vowel, and {@code _} is a blank. A
   * rule that begins with a key of {@link #ORIGINS} and a colon holds only for such names.
   */
  private static final String RULES =
      """
      AEIOUY; ^. A
      B; BB? P
      C; (?<=cA)CH(?![IE]) K; (?<=[BM]A)CH(?=ER) K; ^CA(?=ESAR) S; CH(?=IA) K; (?<=.)CH(?=AE) K X
      C; ^CH(?=AR(AC|IS)|OR(?!E)|YM|EM) K; germanic:CH K; (?<=OR)CH(?=ES|ID) K; (?<=AR)CH(?=IT) K
      C; CH(?=[TS]) K; (?<=^|[AOUE])CH(?=[LRNMBHFVW_]|$) K; ^CH X; scottish:CH K; CH X K
      C; (?<!WI)CZ S X; CCI(?=A) X; (?<=^M)C(?=C[IE]) K; (?<=^M)CC K; (?<=^A)CC([IE]|H(?!U)) KS
      C; (?<=U)CCE(?=[ES]) KS; CC([IE]|H(?!U)) X; C[CKGQ] K; CI(?=[OEA]) S X; C[IEY] S; C(_[CQG])? K
      D; DG[IEY] J; DG TK; D[TD]? T
      F; FF? F
      G; (?<=c)GH K; ^GH(?=I) J; ^GH K; (?<=[BHD].{1,2}|[BH]...)GH -; (?<=[CGLRT].U)GH F
      G; (?<=I)GH -; GH K; slavic:GN KN; (?<=^v)GN KN N; GN(?=EY) KN; GN N KN; western:GL(?=I) KL L
      G; ^G(Y|E(?=[SPBLYIR])|I(?=[BLNE])) K J; plain:(?<![EI])G(E(?=R)|(?<![RO]G)Y) K J
      G; germanic:G([EIY]|(?<=[AO]G)G(?=I)) K; GE(?=T) K; GI(?=ER(_|$)) J
      G; G([EIY]|(?<=[AO]G)G(?=I)) J K; GG? K
      H; (?<=^|v)Hv H
      J; saint:J H; ^J(?=OSE(_|$)) H; J(?=OSE) J H; ^JJ? J A; western:(?<=v)J(?=[AO]) J H; J$ J -
      J; (?<![SKL])J(?![LTKSNMBZ])J? J; JJ? -
      K; KK? K
      L; (?<=I)LL(?=[OA]$) L -; (?<=A)LL(?=E$|E.*[AO]S?$) L -; LL? L
      M; (?<=U)MB(?=$|ER) M; MM? M
      N; NN? N
      P; PH F; P[PB]? P
      Q; QQ? K
      R; western:(?<=IE)(?<!M[EA]IE)R$ - R; RR? R
      S; (?<=[IY])S(?=L) -; ^S(?=UGAR) X S; SH(?=EIM|OEK|OL[MZ]) S; SH X; slavic:SI[OA] S
      S; SI[OA] S X; ^S(?=[MNLW]) S X; SZ S X; SCH(?=E[RN]) X SK; SCH(?=OO|UY|E[DM]) SK
      S; ^SCH(?!v|W) X S; SCH X; SC[IEY] S; SC.? SK; (?<=[AO]I)S$ - S; SS? S
      T; TIO(?=N) X; T(IA|CH) X; TH(?=[OA]M) T; germanic:T(H|T(?=H)) T; T(H|T(?=H)) 0 T; T[TD]? T
      V; VV? F
      W; WR R; ^WI[CT]Z ATS FFX; ^W(?=v) A F; ^W(?=H) A; (?<=v)W$ - F; (?<=[EO])W(?=SK[IY]) - F
      W; german:W - F; WI[CT]Z TS FX
      X; ^X S; (?<=[AO]U)X$ -; X[CX]? KS
      Z; ZH J; ZZ(?=[OIA]) S TS; slavic:(?<=[^T])ZZ? S TS; ZZ? S
      """;

  /** What a whole name must look like for the rules with these keys. */
  private static final Map<String, String> ORIGINS =
      Map.of(
          "", ".*",
          "germanic", "(V[AO]N_|SCH).*",
          "german", "SCH.*",
          "scottish", "MC.*",
          "saint", "SAN_.*",
          "slavic", ".*([WK]|CZ).*",
          "western", "(?!.*([WK]|CZ)).*",
          "plain", "(?![DRM]ANGER).*");

  private static final Pattern SILENT_START = Pattern.compile("[GKP]N|WR|PS");

  private record Rule(Pattern name, Pattern letters, String sound, String alternative) {}

  private static final Map<Character, List<Rule>> BY_LETTER = rules();

  private DoubleMetaphone() {}

  private static Map<Character, List<Rule>> rules() {
    var rules = new HashMap<Character, List<Rule>>();
    for (String line : RULES.lines().toList()) {
      List<String> parts = List.of(line.split("; ", -1));
      for (String part : parts.subList(1, parts.size())) {
        String[] fields = part.split(" ", -1);
        int colon = fields[0].indexOf(':');
        var rule =
            new Rule(
                pattern(
                    Objects.requireNonNull(
                        ORIGINS.get(fields[0].substring(0, Math.max(colon, 0))))),
                pattern(fields[0].substring(colon + 1)),
                fields[1].replace("-", ""),
                fields[fields.length - 1].replace("-", ""));
        for (char letter : parts.getFirst().toCharArray()) {
          rules.computeIfAbsent(letter, _ -> new ArrayList<>()).add(rule);
        }
      }
    }
    return rules;
  }

  private static Pattern pattern(String written) {
    return Pattern.compile(
        written
            .replace("v", "[AEIOUY]")
            .replace("c", "[^AEIOUY]")
            .replace('_', ' ')
            .replace("$", "\\z"),
        Pattern.DOTALL);
  }

  /** The code of a name in UTF-8. */
  static String of(byte[] text, boolean isAlternative) {
    String name = new String(text, StandardCharsets.US_ASCII).toUpperCase(Locale.ROOT);
    var fits = new HashMap<Pattern, Boolean>();
    var code = new StringBuilder();
    int at = SILENT_START.matcher(name).lookingAt() ? 1 : 0;
    while (at < name.length() && code.length() < CODE_LENGTH) {
      int next = at + 1;
      for (Rule rule : BY_LETTER.getOrDefault(name.charAt(at), List.of())) {
        var letters = rule.letters.matcher(name).region(at, name.length());
        if (letters.useTransparentBounds(true).useAnchoringBounds(false).lookingAt()
            && fits.computeIfAbsent(rule.name, each -> each.matcher(name).matches())) {
          code.append(isAlternative ? rule.alternative : rule.sound);
          next = letters.end();
          break;
        }
      }
      at = next;
    }
    return code.substring(0, Math.min(code.length(), CODE_LENGTH));
  }
}
