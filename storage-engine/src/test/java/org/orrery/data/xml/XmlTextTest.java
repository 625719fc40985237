package org.orrery.data.xml;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import javax.xml.parsers.SAXParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.orrery.base.error.OrreryException;
import org.xml.sax.InputSource;
import org.xml.sax.helpers.DefaultHandler;

@Timeout(60)
class XmlTextTest {

  /** Ten entities, each ten times the one before. */
  private static String growing() {
    var text = new StringBuilder("<!DOCTYPE a [<!ENTITY e0 \"0123456789\">");
    for (int i = 1; i < 10; i++) {
      text.append("<!ENTITY e").append(i).append(" \"").append(("&e" + (i - 1) + ";").repeat(10));
      text.append("\">");
    }
    return text.append("]><a>&e9;</a>").toString();
  }

  /** PostgreSQL refuses these, but stored values, views and checks may have them. */
  @Test
  void aDocumentMayDeclareAnyVersion() {
    assertThat(XmlText.isWellFormed("<?xml version=\"2.0\"?><a/>", true)).isTrue();
    assertThat(XmlText.isWellFormed("<?xml version=\"2.0\"?><!DOCTYPE a><a/>", false)).isTrue();
  }

  @Test
  void filesAreNeverRead(@TempDir Path directory) throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "secret");
    String text = "<!DOCTYPE a [<!ENTITY x SYSTEM \"" + secret.toUri() + "\">]><a>&x;</a>";

    assertThat(XmlText.isWellFormed(text, true)).isTrue();
    assertThat(new XmlPath.Search().find("string(/a)", text, Map.of())).doesNotContain("secret");
  }

  @Test
  void entitiesThatGrowWithoutEndAreRefused() {
    assertThat(XmlText.isWellFormed(growing(), true)).isFalse();
    assertThatThrownBy(() -> new XmlPath.Search().find("/a", growing(), Map.of()))
        .isInstanceOf(OrreryException.class)
        .hasMessageContaining("could not parse XML document");
  }

  @Test
  void whatIsTakenWithoutTheParserIsWellFormedForIt() throws Exception {
    String[] pieces =
        "<a>|</a>|<a|<ab|</ab>|</a |>|/>|<b/>| |\n| x='1'| x=\"'\"| y='|y='2'|'|&amp;|&|&x;|]]>|]|<|t|\1|\uffff|-|:"
            .split("\\|", -1);
    var random = new SplittableRandom(1);
    SAXParser parser = XmlText.closedParser(false);
    int taken = 0;
    for (int i = 0; i < 200_000; i++) {
      String text =
          random.ints(1 + i % 6, 0, pieces.length).mapToObj(at -> pieces[at]).collect(joining());
      boolean isDocument = random.nextBoolean();
      if (PlainXml.isPlain(text, isDocument)) {
        taken++;
        String whole = isDocument ? text : "<x>" + text + "</x>";
        parser.parse(new InputSource(new StringReader(whole)), new DefaultHandler());
      }
    }

    assertThat(taken).isGreaterThan(1_000);
    assertThat(PlainXml.isPlain(" <a x='1' y=\"&lt;\">é<b/></a >\n", true)).isTrue();
    assertThat(PlainXml.isPlain("<a x='1' x='1'/>", true)).isFalse();
  }

  @Test
  void aSearchForgetsTheDocumentAndThePathBefore() {
    var search = new XmlPath.Search();
    String text = "<a xmlns='u'>1</a>";

    assertThat(search.find("/p:a/text()", text, Map.of("p", "u"))).containsExactly("1");
    assertThat(search.find("/p:a/text()", text, Map.of("p", "v"))).isEmpty();
    assertThat(search.find("string(/a)", "<!DOCTYPE a [<!ENTITY e '2'>]><a>&e;</a>", Map.of()))
        .containsExactly("2");
    assertThatThrownBy(() -> search.find("string(/a)", "<a>&e;</a>", Map.of()))
        .isInstanceOf(OrreryException.class);
  }

  private static String any(SplittableRandom random, String choices) {
    String[] all = choices.split("\\|", -1);
    return all[random.nextInt(all.length)];
  }

  private static String element(SplittableRandom random, int depth) {
    String name = any(random, "a|a|b|n:b");
    var text = new StringBuilder("<" + name + (depth == 0 ? " xmlns:n='u'" : ""));
    text.append(any(random, "| x='1'| x=' 2.0 '| x='/]'| x='' n:x='-.5'")).append('>');
    for (int i = depth < 4 ? random.nextInt(4) : 0; i > 0; i--) {
      text.append(
          random.nextInt(3) > 0 ? element(random, depth + 1) : any(random, "1|2|t|<!--1-->"));
    }
    return text + "</" + name + ">";
  }

  /** The JDK follows a path in parentheses. */
  @Test
  void pathsThatAreFollowedInTheTreeFindWhatTheJdkFinds() {
    var random = new SplittableRandom(2);
    var search = new XmlPath.Search();
    Map<String, String> namespaces = Map.of("n", "u");
    for (int i = 0; i < 1_500; i++) {
      var path = new StringBuilder(any(random, "/|//|//|.//|../|..//|"));
      for (int steps = random.nextInt(3); steps >= 0; steps--) {
        String test =
            any(random, "@x|@n:x|b|.|text()")
                + any(random, "|='1'|!=\"/]\"| = 2|>1|<=1.|!=1|<-.1|>=2");
        path.append(any(random, "a|a|b|*|n:b"))
            .append(any(random, "||[1]|[2]|[" + test + "]|[" + test + "]"));
        path.append(
            steps > 0 ? any(random, "/|//") : any(random, "||/@x|//@x|/text()|//text()|/."));
      }
      if (i % 4 == 0) {
        path.insert(0, any(random, "count(|string(")).append(')');
      }
      String text = element(random, 0);
      XmlPath.Item root = search.path("/*", namespaces).find(search.document(text)).getFirst();

      assertThat(
              search.path(path.toString(), namespaces).find(root).stream()
                  .map(XmlPath.Item::xml)
                  .toList())
          .as("%s in %s", path, text)
          .isEqualTo(
              search.path("(" + path + ")", namespaces).find(root).stream()
                  .map(XmlPath.Item::xml)
                  .toList());
    }
  }

  @Test
  void aParserIsNotKeptWithATreeThatDeclarationsMayHaveMadeLarge() {
    for (String declaration : List.of("<!ENTITY e 'v'>", "<!ATTLIST r k CDATA 'v'>")) {
      var search = XmlPath.Search.borrow();
      var _ = search.document("<!DOCTYPE r [" + declaration + "]><r/>");

      search.giveBack();

      for (int i = 0; i < 8; i++) {
        assertThat(XmlPath.Search.borrow()).isNotSameAs(search);
      }
    }
  }

  @Test
  void deepElementsAreFound() {
    int depth = 250;
    String text = "<a>".repeat(depth) + "in" + "</a>".repeat(depth);

    assertThat(new XmlPath.Search().find("/a", text, Map.of())).containsExactly(text);
  }

  @Test
  void partsKeepTheNamespaceThatIsDeclaredAroundThem() {
    assertThat(
            new XmlPath.Search()
                .find(
                    "//*[local-name() = 'b']", "<x:a xmlns:x=\"u\"><x:b c=\"1\"/></x:a>", Map.of()))
        .containsExactly("<x:b xmlns:x=\"u\" c=\"1\"/>");
  }
}
