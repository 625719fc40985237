package org.orrery.server.engine;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.orrery.base.password.Crypto;
import org.orrery.base.password.Md5Password;
import org.orrery.base.password.ScramVerifiers;
import org.orrery.pgwire.spi.BackendSession;
import org.orrery.pgwire.spi.ClientChannel;
import org.orrery.pgwire.spi.Origin;
import org.orrery.pgwire.spi.SessionBackend;
import org.orrery.sql.catalog.RoleEntry;
import org.orrery.sql.node.SqlNode;

/** Gives the protocol SQL sessions, and says who may have one. */
public final class SqlBackend implements SessionBackend {

  private final SqlNode node;
  private final byte[] loginSecret;

  /**
   * A backend of a node.
   *
   * @param loginSecret what makes the answers to unknown users
   */
  SqlBackend(SqlNode node, byte[] loginSecret) {
    this.node = node;
    this.loginSecret = loginSecret.clone();
  }

  /**
   * Trust for whoever runs the server, as any role, and for an account as the role of its name, as
   * PostgreSQL's {@code peer}. A password for everyone else, but trust from this machine for roles
   * without a password as long as no superuser has one: an application's password must not lock out
   * who administers the server.
   */
  @Override
  public Credential credential(String user, Origin origin) {
    RoleEntry role = node.role(user);
    String kept = role == null ? null : role.passwordVerifier();
    if (isTrusted(user, origin, kept != null || node.hasPasswords())) {
      return new Credential.Trust();
    }
    String stored = role == null ? null : role.verifierAt(node.clock().wallMicros());
    String doubt =
        stored != null
            ? "The password does not match."
            : kept != null
                ? "The password has expired."
                : role != null ? "The role has no password." : "The role does not exist.";
    if (kept != null ? Md5Password.isHash(kept) : isTakenForMd5(user)) {
      return new Credential.Md5(stored, doubt);
    }
    return new Credential.Scram(stored == null ? null : ScramVerifiers.parse(stored), doubt);
  }

  /**
   * Whether a name without a password is asked for an MD5 hash: about every other one, always the
   * same, once there are roles with such hashes. A client that guesses names cannot tell which
   * exist.
   */
  private boolean isTakenForMd5(String user) {
    byte[] name = ("md5 " + user).getBytes(StandardCharsets.UTF_8);
    return node.hasMd5Passwords() && Crypto.hmac(loginSecret, name)[0] < 0;
  }

  /**
   * Whether a client needs no proof.
   *
   * @param isGuarded whether the role or a superuser has a password
   */
  public static boolean isTrusted(String user, Origin origin, boolean isGuarded) {
    return origin.isServers()
        || user.equals(origin.account())
        || (origin.isThisMachine() && !isGuarded);
  }

  @Override
  public boolean requiresEncryption() {
    return node.settings().isOn("orrery.require_ssl");
  }

  @Override
  public BackendSession open(Map<String, String> parameters, ClientChannel client) {
    return node.open(parameters, client);
  }
}
