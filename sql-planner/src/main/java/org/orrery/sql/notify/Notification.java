package org.orrery.sql.notify;

/**
 * A message that NOTIFY sends to a channel's listeners.
 *
 * @param processId the session it comes from
 */
public record Notification(int processId, String channel, String payload) {

  /** About what it takes beside its characters. */
  private static final int OVERHEAD_BYTES = 100;

  long bytes() {
    return OVERHEAD_BYTES + channel.length() + (long) payload.length();
  }
}
