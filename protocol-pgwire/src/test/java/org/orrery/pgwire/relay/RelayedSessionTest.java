package org.orrery.pgwire.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.relay.SessionNote.Kind;

/** What a client and the next leader get, wherever a leader's bytes end. A character is a byte. */
class RelayedSessionTest {
  private static final String STARTUP = "\0\0\0\10\0\3\0\0";
  private static final String QUERY = message('Q', "select\0");
  private static final String READY = message('Z', "I");
  private static final int QUERY_END = STARTUP.length() + QUERY.length();

  private RelayedSession session = loggedIn();

  private RelayedSession loggedIn() {
    session = new RelayedSession((_, _, _) -> new byte[0], _ -> {});
    var _ = send(STARTUP);
    var _ = answer(message('R', "") + note(Kind.READY, STARTUP.length(), "login", "ann") + READY);
    return session;
  }

  private static String message(char tag, String body) {
    return tag + text(ByteBuffer.allocate(4).putInt(0, 4 + body.length())) + body;
  }

  private static String note(Kind kind, long place, String part, String value) {
    var sink = new ByteSink(64);
    new SessionNote(kind, place, "", Map.of(part, value.getBytes(ISO_8859_1))).write(sink);
    return text(ByteBuffer.wrap(sink.toByteArray()));
  }

  private static String text(ByteBuffer bytes) {
    return ISO_8859_1.decode(bytes).toString();
  }

  private String send(String requests) {
    var source = new ArrayDeque<>(List.of(ISO_8859_1.encode(requests)));
    var sent = new StringBuilder();
    session.toSession(source::poll, bytes -> sent.append(text(bytes)));
    return sent.toString();
  }

  private String answer(String bytes) {
    return text(session.toClient(ISO_8859_1.encode(bytes)));
  }

  private String lastWords() {
    return text(ByteBuffer.wrap(session.lastWords(false)));
  }

  /** What the next leader reads: the parts' names, whether there is doubt, and the requests. */
  private String resumed() {
    assertThat(session.resume()).isTrue();
    ByteBuffer opening = ISO_8859_1.encode(send(""));
    var body = new byte[opening.getInt() - 4];
    opening.get(body);
    Resumption state = Resumption.decode(body);
    boolean isInDoubt = state.doubtful().length > 0;
    return state.parts().keySet() + (isInDoubt ? "?" : "") + text(opening);
  }

  @Test
  void theClientGetsWholeMessagesWhereverTheLeaderIsLost() {
    String row = message('D', "#@Z row");
    String answers = row + note(Kind.READY, QUERY_END, "set", "x") + READY;
    for (int end = 0; end <= answers.length(); end++) {
      session = loggedIn();
      var _ = send(QUERY);

      String got = answer(answers.substring(0, end / 2)) + answer(answers.substring(end / 2, end));

      if (end < row.length()) {
        assertThat(got).isEmpty();
        assertThat(resumed()).isEqualTo("[login]?" + QUERY);
      } else if (end < answers.length()) {
        assertThat(got).isEqualTo(row);
        assertThat(session.resume()).isFalse();
        assertThat(lastWords()).startsWith("E").contains("FATAL", "C08007");
      } else {
        assertThat(got).isEqualTo(row + READY);
        assertThat(resumed()).isEqualTo("[login, set]");
      }
    }
  }

  @Test
  void aRequestInDoubtIsRepeatedOnce() {
    var _ = send(QUERY);
    var _ = resumed();
    String setting = message('S', "changed");
    String login = message('R', "") + setting + note(Kind.READY, STARTUP.length(), "", "") + READY;

    assertThat(answer(login)).isEqualTo(setting);
    assertThat(session.resume()).isFalse();
    assertThat(lastWords()).contains("C08007");
  }

  @Test
  void aLeaderThatLeavesTellsWhatItHasNotBegun() {
    var _ = send(QUERY + QUERY + "Q\0");
    var _ =
        answer(note(Kind.READY, QUERY_END, "", "") + READY + note(Kind.LEFT, QUERY_END, "", ""));

    assertThat(resumed()).isEqualTo("[login]" + QUERY + "Q\0");
    assertThat(answer(message('E', "no") + note(Kind.ENDED, 0, "", ""))).isEmpty();
    assertThat(session.resume()).isFalse();
    assertThat(lastWords()).contains("C57P01", "refused");
  }

  @Test
  void aLeaderThatKnowsNoResumptionIsGivenUp() {
    for (int attempts = 0; session.resume(); attempts++) {
      assertThat(attempts).isLessThan(100);
      assertThat(answer(message('E', "unsupported protocol"))).isEmpty();
    }

    assertThat(lastWords()).contains("C57P01", "did not take");
  }

  @Test
  void aSessionThatTheLeaderHasEndedStaysEnded() {
    String fatal = message('E', "FATAL");

    assertThat(answer(fatal + note(Kind.ENDED, STARTUP.length(), "", ""))).isEqualTo(fatal);
    assertThat(session.resume()).isFalse();
    assertThat(lastWords()).isEmpty();
  }

  @Test
  void requestsAreKeptUpToALimit() {
    String longest = message('Q', "x".repeat(KeptRequests.BYTES_MAX - 5));
    var _ = send(longest);
    assertThat(resumed()).hasSize("[login]?".length() + longest.length());

    session = loggedIn();
    var _ = send(longest);
    var _ = send("S");
    assertThat(session.resume()).isFalse();
  }

  @Test
  void aStateThatWasTooLargeIsNotResumedInPart() {
    String large = "x".repeat(Resumption.STATE_BYTES_MAX);
    var _ = answer(note(Kind.READY, STARTUP.length(), "large", large) + READY);
    var _ = answer(note(Kind.READY, STARTUP.length(), "large", "") + READY);

    assertThat(session.resume()).isFalse();
    assertThat(lastWords()).contains("C57P01", "too large");
  }

  @Test
  void noErrorFollowsAPartOfAVeryLongRow() {
    var _ = send(QUERY);
    String part = message('D', "x".repeat(AnswerFilter.HELD_BYTES_MAX)).substring(0, 100);

    assertThat(answer(part)).isEqualTo(part);
    assertThat(session.resume()).isFalse();
    assertThat(lastWords()).isEmpty();
  }
}
