package org.orrery.sql.explain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.junit.jupiter.api.Test;
import org.orrery.base.fuzz.Draws;
import org.orrery.data.json.JsonValue;
import org.orrery.sql.explain.ExplainOptions.Format;
import org.orrery.sql.function.Operand;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

class StructuredTextTest {

  private static String text(Draws draws) {
    return draws.word("a \"\\\n\t<>&]é😀", 0, 6);
  }

  /** A plan whose only values are texts, which are noted in their order. */
  private static Map<String, Object> plan(Draws draws, int depth, List<String> texts) {
    var plan = new LinkedHashMap<String, Object>();
    List<String> keys = draws.list(0, 2, () -> text(draws));
    texts.addAll(keys);
    plan.put("Sort Key", keys);
    texts.add(text(draws));
    plan.put("I/O Time", texts.getLast());
    plan.put("Plans", draws.list(0, depth, () -> plan(draws, depth - 1, texts)));
    return plan;
  }

  private static JsonValue json(Object value) {
    return switch (value) {
      case Map<?, ?> map -> {
        var members = new HashMap<String, JsonValue>();
        map.forEach((key, inner) -> members.put(key.toString(), json(inner)));
        yield JsonValue.JsonObject.of(members);
      }
      case List<?> list ->
          new JsonValue.JsonArray(list.stream().map(StructuredTextTest::json).toList());
      default -> new JsonValue.JsonString(value.toString());
    };
  }

  @Test
  void jsonReadsBackAsThePlan() {
    Draws.repeat(
        200,
        draws -> {
          Map<String, Object> plan = plan(draws, 2, new ArrayList<>());
          assertThat(Operand.of("jsonb", StructuredText.write(plan, Format.JSON)))
              .hasToString(json(List.of(plan)).toText());
        });
  }

  @Test
  void xmlIsWellFormedAndHasEveryText() throws ParserConfigurationException {
    DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
    Draws.repeat(
        200,
        draws -> {
          var texts = new ArrayList<String>();
          String xml = StructuredText.write(plan(draws, 2, texts), Format.XML);
          NodeList elements =
              parser.parse(new ByteArrayInputStream(xml.getBytes(UTF_8))).getElementsByTagName("*");
          assertThat(
                  IntStream.range(0, elements.getLength())
                      .mapToObj(elements::item)
                      .filter(each -> Set.of("Item", "I-O-Time").contains(each.getNodeName()))
                      .map(Node::getTextContent))
              .containsExactlyElementsOf(texts);
        });
  }
}
