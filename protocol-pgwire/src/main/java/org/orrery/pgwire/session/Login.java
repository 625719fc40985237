package org.orrery.pgwire.session;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.password.Crypto;
import org.orrery.data.ByteSink;
import org.orrery.data.Wire;
import org.orrery.pgwire.spi.Encryption;
import org.orrery.pgwire.spi.SessionBackend.Credential;

/**
 * What a client has settled when it logged in, for the leader that resumes its session.
 *
 * @param parameters of the start-up message
 * @param proof a digest of the stored password that the client has matched; empty after trust
 */
@SuppressWarnings("ArrayRecordComponent")
record Login(
    Map<String, String> parameters,
    CancelKeys.Key key,
    @Nullable Encryption encryption,
    byte[] proof) {

  /** The proof of a client that has satisfied a credential; empty when nothing was to match. */
  static byte[] proofOf(Credential credential) {
    return switch (credential) {
      case Credential.Scram(var verifier, var _) when verifier != null ->
          Crypto.sha256(verifier.storedKey());
      case Credential.Md5(var hash, var _) when hash != null ->
          Crypto.sha256(hash.getBytes(StandardCharsets.UTF_8));
      default -> new byte[0];
    };
  }

  /** Whether the same log-in would satisfy what is asked of the user now. */
  boolean satisfies(Credential credential) {
    return credential instanceof Credential.Trust
        || (proof.length > 0 && MessageDigest.isEqual(proof, proofOf(credential)));
  }

  byte[] encode() {
    return Wire.encode(
        sink -> {
          writeTexts(parameters, sink);
          sink.writeInt(key.processId());
          Wire.writeBytes(key.secret(), sink);
          Wire.writeFlag(encryption != null, sink);
          if (encryption != null) {
            Wire.writeText(encryption.version(), sink);
            Wire.writeText(encryption.cipher(), sink);
          }
          Wire.writeBytes(proof, sink);
        });
  }

  static Login decode(byte[] bytes) {
    return Wire.decode(
        bytes,
        "log-in of a session",
        source ->
            new Login(
                readTexts(source),
                new CancelKeys.Key(source.getInt(), Wire.readBytes(source)),
                Wire.readFlag(source)
                    ? new Encryption(Wire.readText(source), Wire.readText(source))
                    : null,
                Wire.readBytes(source)));
  }

  static void writeTexts(Map<String, String> texts, ByteSink sink) {
    sink.writeInt(texts.size());
    texts.forEach(
        (name, value) -> {
          Wire.writeText(name, sink);
          Wire.writeText(value, sink);
        });
  }

  static Map<String, String> readTexts(ByteBuffer source) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (int left = Wire.readLength(source); left > 0; left--) {
      texts.put(Wire.readText(source), Wire.readText(source));
    }
    return texts;
  }
}
