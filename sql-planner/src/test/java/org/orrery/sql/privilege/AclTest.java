package org.orrery.sql.privilege;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.data.system.AclItem;

/** Grants that are passed on, and taken back. */
class AclTest {

  private static final int OWNER = 10;
  private static final int ANN = 11;
  private static final int BOB = 12;
  private static final int CAT = 13;
  private static final int SELECT = Privilege.SELECT.bit();

  /** The owner has granted to Ann, Ann to Bob, and Bob to Cat. */
  private final Acl chain =
      Acl.byDefault(Grantable.TABLE, OWNER)
          .grant(OWNER, ANN, OWNER, SELECT, SELECT)
          .grant(OWNER, BOB, ANN, SELECT, SELECT)
          .grant(OWNER, CAT, BOB, SELECT, 0);

  private static List<Integer> readers(Acl acl) {
    return Stream.of(OWNER, ANN, BOB, CAT)
        .filter(role -> Privilege.SELECT.isIn(acl.privileges(Set.of(role))))
        .toList();
  }

  @Test
  void revokingWhatWasPassedOnNeedsCascade() {
    assertThatThrownBy(() -> chain.revoke(OWNER, ANN, OWNER, SELECT, false, false))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state().code()).isEqualTo("2BP01"));
    assertThat(readers(chain.revoke(OWNER, ANN, OWNER, SELECT, false, true)))
        .containsExactly(OWNER);
  }

  @Test
  void aStoredGrantToOneselfGoesWithItsSource() {
    var stored =
        new Acl(
            List.of(
                new AclItem(ANN, OWNER, SELECT, SELECT), new AclItem(ANN, ANN, SELECT, SELECT)));

    assertThat(readers(stored.revoke(OWNER, ANN, OWNER, SELECT, false, true))).isEmpty();
  }

  @Test
  void revokingTheOptionLeavesThePrivilege() {
    Acl revoked = chain.revoke(OWNER, ANN, OWNER, SELECT, true, true);

    assertThat(readers(revoked)).containsExactly(OWNER, ANN);
    assertThat(revoked.options(Set.of(ANN))).isZero();
  }

  @Test
  void aCascadeStopsAtARoleWithASecondGrantor() {
    Acl twice = chain.grant(OWNER, BOB, OWNER, SELECT, SELECT);

    assertThat(readers(twice.revoke(OWNER, ANN, OWNER, SELECT, false, true)))
        .containsExactly(OWNER, BOB, CAT);
  }

  @Test
  void anOptionCannotGoBackToItsSource() {
    assertThatThrownBy(() -> chain.grant(OWNER, ANN, BOB, SELECT, SELECT))
        .isInstanceOfSatisfying(
            OrreryException.class, e -> assertThat(e.state().code()).isEqualTo("0LP01"));
  }

  @Test
  void aNewOwnerBecomesTheGrantor() {
    Acl moved = chain.withOwner(OWNER, 20);

    assertThat(readers(moved)).containsExactly(ANN, BOB, CAT);
    assertThat(readers(moved.revoke(20, ANN, 20, SELECT, false, true))).isEmpty();
  }
}
