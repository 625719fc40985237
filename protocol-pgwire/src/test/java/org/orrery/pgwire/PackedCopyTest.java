package org.orrery.pgwire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.orrery.pgwire.RawClient.message;
import static org.orrery.pgwire.RawClient.query;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.seam.system.SystemRng;
import org.orrery.data.ByteSink;
import org.orrery.pgwire.codec.BackendEncoder;
import org.orrery.pgwire.codec.FrontendDecoder;
import org.orrery.pgwire.codec.PackingOffer;
import org.orrery.pgwire.codec.TlsOffer;
import org.orrery.pgwire.codec.ValuesOffer;
import org.orrery.pgwire.relay.RelayedSession;
import org.orrery.pgwire.spi.CopyPacker;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.pgwire.spi.ResultSink;
import org.orrery.pgwire.tls.PemPair;
import org.orrery.pgwire.tls.SelfSigned;
import org.orrery.pgwire.tls.ServerTls;
import org.orrery.pgwire.tls.TlsOptions;

/** A session's offers to pack the data of COPY, and the relaying node that takes them. */
class PackedCopyTest {
  private static final byte[] KEY = "0123456789abcdef".getBytes(UTF_8);
  private static final byte[] LOGIN =
      join(RawClient.request(80877103), RawClient.startup(3 << 16, Map.of("user", "ann")));
  private static final byte[] DONE = message('c');
  private static final Encryption ENCRYPTION = new Encryption("TLSv1.3", "TLS_AES_128_GCM_SHA256");

  /** Packs each line as its length, and stops at a line with an exclamation mark. */
  private static final CopyPacker LINES =
      (_, data, batches) -> {
        var text = new ByteSink(16);
        try {
          for (byte[] piece = data.next(); piece != null; piece = data.next()) {
            text.writeBytes(piece, 0, piece.length);
            for (String all = text.toString(); all.contains("\n"); all = text.toString()) {
              int end = all.indexOf('\n');
              if (all.substring(0, end).contains("!")) {
                return text.toByteArray();
              }
              batches.accept(new byte[] {(byte) ('0' + end)});
              text.removeFirst(end + 1);
            }
          }
          return text.toByteArray();
        } catch (OrreryException _) {
          return text.toByteArray();
        }
      };

  private static byte[] join(byte[]... parts) {
    var all = new ByteSink(64);
    for (byte[] part : parts) {
      all.writeBytes(part, 0, part.length);
    }
    return all.toByteArray();
  }

  private static byte[] data(byte[] body) {
    return message('d', sink -> sink.writeBytes(body, 0, body.length));
  }

  private static byte[] data(String text) {
    return data(text.getBytes(UTF_8));
  }

  private static byte[] offer(long messageCount) {
    var sink = new ByteSink(64);
    new BackendEncoder(sink).packingOffer(new PackingOffer(messageCount, KEY, new byte[] {7}));
    return sink.toByteArray();
  }

  private static Iterator<ByteBuffer> pieces(byte[] bytes, int pieceBytes) {
    var pieces = new ArrayList<ByteBuffer>();
    for (int at = 0; at < bytes.length; at += pieceBytes) {
      pieces.add(
          ByteBuffer.wrap(Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + pieceBytes))));
    }
    return pieces.iterator();
  }

  private static void add(ByteBuffer bytes, ByteSink sink) {
    while (bytes.hasRemaining()) {
      sink.writeByte(bytes.get());
    }
  }

  private static byte[] toClient(RelayedSession relay, byte[] answers, int pieceBytes) {
    var passed = new ByteSink(64);
    pieces(answers, pieceBytes).forEachRemaining(each -> add(relay.toClient(each), passed));
    return passed.toByteArray();
  }

  private static byte[] toSession(RelayedSession relay, byte[] requests, int pieceBytes) {
    var passed = new ByteSink(64);
    Iterator<ByteBuffer> source = pieces(requests, pieceBytes);
    relay.toSession(() -> source.hasNext() ? source.next() : null, bytes -> add(bytes, passed));
    return passed.toByteArray();
  }

  /** What a session reads after its offer and one Query: batches, text, and other messages. */
  private static String relayed(byte[] requests, int pieceBytes) {
    var relay = new RelayedSession(LINES, _ -> {});
    byte[] start = join(LOGIN, query("copy in"), message('S'));
    byte[] shown = join(new byte[] {'N'}, message('R'), message('D', sink -> sink.writeByte('@')));
    assertThat(toClient(relay, join(shown, offer(1), message('G')), pieceBytes))
        .isEqualTo(join(shown, message('G')));

    ByteBuffer read = ByteBuffer.wrap(toSession(relay, join(start, requests), pieceBytes));

    assertThat(read.slice(0, start.length)).isEqualTo(ByteBuffer.wrap(start));
    read.position(start.length);
    var seen = new StringBuilder();
    while (read.remaining() >= 5 && read.getInt(read.position() + 1) >= 4) {
      char tag = (char) read.get();
      var body = new byte[Math.min(read.getInt() - 4, read.remaining())];
      read.get(body);
      seen.append(tag == 'd' ? new String(body, UTF_8) : "<" + tag + ">");
    }
    return seen.toString().replace(new String(KEY, UTF_8), "#") + "?".repeat(read.remaining());
  }

  @Test
  void theSessionGetsBatchesAndThenTheRestHoweverTheBytesAreCut() {
    byte[] lines = join(data("a\nb"), data(""), data("b\nc"));
    byte[] wrongLength = {'d', 0, 0, 0, 3};

    for (int cut = 1; cut < 120; cut++) {
      assertThat(relayed(join(lines, DONE, data("x\n")), cut)).isEqualTo("#1#2c<c>x\n");
      assertThat(relayed(join(lines, data("!\nd\ne\n"), data("f\n"), DONE), cut))
          .isEqualTo("#1#2c!\nd\ne\nf\n<c>");
      assertThat(relayed(join(lines, message('f'), query("")), cut)).isEqualTo("#1#2c<f><Q>");
      assertThat(relayed(join(lines, message('H'), data("\n")), cut)).isEqualTo("#1#2c<H>\n");
      assertThat(relayed(join(lines, wrongLength), cut)).isEqualTo("#1#2c?????");
      assertThat(relayed(join(lines, new byte[] {'d', 0}), cut)).isEqualTo("#1#2c??");
    }
  }

  @Test
  void batchesThatAreHeldComeBeforeTheRest() {
    byte[] lines = data("a\nbb\n".repeat(1_000));

    assertThat(relayed(join(lines, data("!\n"), DONE), 50))
        .isEqualTo("#1#2".repeat(1_000) + "!\n<c>");
    assertThat(relayed(join(lines, message('f')), 50)).isEqualTo("#1#2".repeat(1_000) + "<f>");
  }

  @Test
  void anOfferIsStaleOnceAnotherMessageIsOnItsWay() {
    assertThat(relayed(join(query("copy in"), data("a\n"), DONE), 7)).isEqualTo("<Q>a\n<c>");
  }

  /** Packs a text as its last character, unless that is an exclamation mark. */
  private static final class LastCharacter implements CopyPacker {
    @Override
    public byte[] pack(byte[] recipe, ResultSink.CopyInput data, Consumer<byte[]> batches) {
      return new byte[0];
    }

    @Override
    public byte @Nullable [] packValues(byte[] recipe, String sql) {
      return sql.endsWith("!") ? null : sql.substring(sql.length() - 1).getBytes(UTF_8);
    }
  }

  @Test
  void longInsertsPassUnchangedBehindTheirRows() {
    var offer = new ByteSink(64);
    new BackendEncoder(offer)
        .packingOffer(new ValuesOffer(KEY, "INSERT".getBytes(UTF_8), new byte[] {7}).wrapped());
    String text = "INSERT" + " ".repeat(9_000);
    byte[] parsed = ("name\0" + text + "b\0\0\0").getBytes(UTF_8);
    byte[] first = query(text + "a");
    byte[] second = message('P', sink -> sink.writeBytes(parsed, 0, parsed.length));
    byte[] others =
        join(query("INSERT c"), query(" " + text), query(text + "!"), query(text + "d"));
    byte[] cut = Arrays.copyOf(first, 5_000);
    for (byte[] last : List.of(others, cut)) {
      for (int pieceBytes : new int[] {100, 4_096, 1 << 20}) {
        var relay = new RelayedSession(new LastCharacter(), _ -> {});
        assertThat(toClient(relay, join(message('R'), offer.toByteArray()), pieceBytes))
            .isEqualTo(message('R'));

        assertThat(toSession(relay, join(LOGIN, first, second, last), pieceBytes))
            .isEqualTo(
                join(
                    LOGIN,
                    data(join(KEY, new byte[] {'a'})),
                    first,
                    data(join(KEY, new byte[] {'b'})),
                    second,
                    last));
      }
    }
  }

  @Test
  void encryptedBytesPassUnchanged() {
    var random = new Random(21);
    for (int round = 0; round < 200; round++) {
      var relay = new RelayedSession(LINES, _ -> {});
      var noise = new byte[random.nextInt(200)];
      random.nextBytes(noise);
      byte[] answers = join(new byte[] {'S'}, noise, offer(0));
      byte[] requests = join(round % 2 == 0 ? LOGIN : new byte[0], data("a\n"), noise);

      assertThat(toClient(relay, answers, 1 + round)).isEqualTo(answers);
      assertThat(toSession(relay, requests, 1 + round)).isEqualTo(requests);
    }
  }

  @Test
  void anOfferOfTlsNeverReachesTheClient() {
    for (int cut = 1; cut < 40; cut++) {
      for (char tag : new char[] {'R', 'E'}) {
        List<TlsOffer> offers = new ArrayList<>();
        var relay = new RelayedSession(LINES, offers::add);

        byte[] passed =
            toClient(relay, join(new byte[] {'N', TlsOffer.TAG}, KEY, message(tag)), cut);

        assertThat(passed).isEqualTo(join(new byte[] {'N'}, message(tag)));
        assertThat(offers).singleElement().extracting(TlsOffer::key).isEqualTo(KEY);
      }
    }
  }

  private static TestServer withTls() throws IOException {
    PemPair pair = SelfSigned.create("localhost", 0, new SystemRng());
    ServerTls tls = ServerTls.of(pair, new TlsOptions("TLSv1.2", "", "HIGH", true, null));
    PgServerConfig plain = TestServer.CONFIG;
    return new TestServer(
        new PgServerConfig(
            1, 1, plain.authenticationTimeout(), plain.shutdownTimeout(), () -> tls, () -> 0),
        true);
  }

  private static TlsOffer askForTls(RawClient node) throws IOException {
    node.send(RawClient.request(FrontendDecoder.SSL_CODE));
    byte[] offer = node.readBytes(1 + TlsOffer.KEY_BYTES);
    assertThat(offer[0]).isEqualTo(TlsOffer.TAG);
    return new TlsOffer(Arrays.copyOfRange(offer, 1, offer.length));
  }

  @Test
  void aNodeThatEndsTheClientsTlsIsAskedToPack() throws IOException {
    try (var server = withTls();
        RawClient node = server.raw()) {
      node.send(askForTls(node).taken(ENCRYPTION));
      var _ = node.login();

      assertThat(begin(node).key()).hasSize(PackingOffer.KEY_BYTES);
    }
  }

  @Test
  void aClientCannotClaimThatItIsEncrypted() throws IOException {
    try (var server = withTls();
        RawClient node = server.raw()) {
      var _ = askForTls(node);
      node.send(new TlsOffer(KEY).taken(ENCRYPTION));

      assertThat(node.read().text()).contains("received unencrypted data after SSL request");
      assertThat(node.isClosedByServer()).isTrue();
    }
  }

  private static PackingOffer begin(RawClient node) throws IOException {
    node.send(query("copy in"));
    RawClient.Reply reply = node.read();
    assertThat(reply.tag()).isEqualTo(PackingOffer.TAG);
    assertThat(node.read().tag()).isEqualTo('G');
    return PackingOffer.decode(ByteBuffer.wrap(reply.body()));
  }

  @Test
  void onlyTheKeyOfThisCopyMakesABatch() throws IOException {
    try (var server = new TestServer(TestServer.CONFIG, true);
        RawClient node = server.raw()) {
      var _ = node.login();

      PackingOffer first = begin(node);
      node.send(join(message('S'), data(join(first.key(), new byte[2])), data("a\n"), DONE));
      assertThat(node.untilReady().getFirst().text()).isEqualTo("COPY 2001|");
      PackingOffer second = begin(node);
      node.send(join(data(join(first.key(), new byte[2])), DONE));

      assertThat(node.untilReady().getFirst().text()).matches("COPY \\d\\d?\\|");
      assertThat(List.of(first.messageCount(), second.messageCount())).containsExactly(1L, 5L);
    }
  }

  @Test
  void aServersOwnClientGetsNoOffer() throws IOException {
    try (var server = new TestServer();
        RawClient client = server.raw()) {
      var _ = client.login();

      client.send(query("copy in"));

      assertThat(client.read().tag()).isEqualTo('G');
    }
  }
}
