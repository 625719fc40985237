package org.orrery.sql.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;

/** LISTEN and NOTIFY take effect with their transaction, and give back the room that they take. */
class ChannelsTest {

  private final Channels channels = new Channels();
  private final SessionChannels listener = new SessionChannels(channels, 1, () -> {});
  private final SessionChannels sender = new SessionChannels(channels, 2, () -> {});

  ChannelsTest() {
    listener.listen("news");
    listener.commit(() -> {});
  }

  private List<String> heard() {
    return listener.take().stream().map(Notification::payload).toList();
  }

  @Test
  void aNotificationThatWasRolledBackDoesNotHideItsRepetition() {
    sender.send("news", "first");
    SessionChannels.Mark savepoint = sender.mark();
    sender.send("news", "first");
    sender.send("news", "second");
    sender.send("news", "third");
    sender.rollbackTo(savepoint);
    sender.send("news", "second");
    sender.send("news", "first");
    assertThat(heard()).isEmpty();

    sender.commit(() -> {});

    assertThat(heard()).containsExactly("first", "second");
  }

  @Test
  void aCommitThatFailsTellsNobody() {
    sender.send("news", "lost");

    assertThatThrownBy(
            () ->
                sender.commit(
                    () -> {
                      throw OrreryException.of(SqlState.DISK_FULL, "full");
                    }))
        .hasMessage("full");

    assertThat(heard()).isEmpty();
    assertThat(sender.queueUsage()).isZero();
  }

  @Test
  void aListenerThatLeavesGivesItsRoomBack() {
    sender.send("news", "unread");
    sender.commit(() -> {});
    assertThat(sender.queueUsage()).isPositive();

    listener.close();

    assertThat(sender.queueUsage()).isZero();
  }
}
