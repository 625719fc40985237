package org.orrery.sql.node;

import org.jspecify.annotations.Nullable;
import org.orrery.base.setting.SessionSettings;
import org.orrery.data.form.FormatSettings;
import org.orrery.sql.session.PlanBasis;
import org.orrery.sql.session.PlanSettings;

/**
 * Gives a session's {@link PlanBasis}: the same object until the role or one of the {@link
 * PlanSettings} changes. Thread: the session's.
 */
final class PlanBases {

  private final SessionSettings settings;
  private final SessionFormats formats;
  private PlanBasis known;

  /** What {@link #known} was last compared with. */
  private @Nullable Object knownVersion;

  private @Nullable Object knownServerVersion;
  private @Nullable FormatSettings knownFormat;

  PlanBases(SessionSettings settings, SessionFormats formats) {
    this.settings = settings;
    this.formats = formats;
    this.known = new PlanBasis(PlanSettings.of(settings, formats.ofNoSession()), 0);
  }

  /** The settings of plans that are made now. */
  @SuppressWarnings("ReferenceEquality") // versions are told apart by identity
  PlanSettings settings() {
    Object version = settings.version();
    Object serverVersion = settings.server().version();
    FormatSettings format = formats.ofNoSession();
    if (version != knownVersion || serverVersion != knownServerVersion || format != knownFormat) {
      PlanSettings now = PlanSettings.of(settings, format);
      known = now.equals(known.settings()) ? known : new PlanBasis(now, known.roleOid());
      knownVersion = version;
      knownServerVersion = serverVersion;
      knownFormat = format;
    }
    return known.settings();
  }

  /** The basis of plans that are made now for a role. */
  PlanBasis current(int roleOid) {
    PlanSettings now = settings();
    if (known.roleOid() != roleOid) {
      known = new PlanBasis(now, roleOid);
    }
    return known;
  }
}
