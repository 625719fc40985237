package org.orrery.server.log;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.orrery.base.seam.Clock;
import org.orrery.base.seam.DiskErrors;
import org.orrery.base.seam.system.LineWriter;
import org.orrery.base.seam.system.SystemClock;
import org.orrery.base.setting.ServerSettings;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** The server's log, on standard error. Libraries write warnings and errors only. Thread-safe. */
public final class ServerLog implements ILoggerFactory {

  private static final String OWN = "org.orrery.";

  private final Clock clock = new SystemClock();
  private final Map<String, Logger> loggers = new ConcurrentHashMap<>();
  private final LineWriter lines = new LineWriter(System.err);
  private volatile Level least = Level.INFO;

  @Override
  public Logger getLogger(String name) {
    return loggers.computeIfAbsent(name, Source::new);
  }

  /** Writes what the server's classes say from this level on. */
  private static void setLevel(Level least) {
    if (LoggerFactory.getILoggerFactory() instanceof ServerLog log) {
      log.least = least;
    }
  }

  /** Writes as much as the settings ask for. */
  public static void follow(ServerSettings settings) {
    setLevel(settings.text("log_min_messages").startsWith("debug") ? Level.DEBUG : Level.INFO);
  }

  /** Waits until everything is written: the process is about to end. */
  public static void flush() {
    if (LoggerFactory.getILoggerFactory() instanceof ServerLog log) {
      log.lines.flush();
    }
  }

  /** What one class writes. */
  private final class Source extends LegacyAbstractLogger {

    private final boolean isOwn;
    private final String shortName;

    Source(String name) {
      this.name = name;
      this.isOwn = name.startsWith(OWN);
      this.shortName = name.substring(name.lastIndexOf('.') + 1);
    }

    private boolean isOn(Level level) {
      return level.toInt() >= (isOwn ? least : Level.WARN).toInt();
    }

    @Override
    public boolean isTraceEnabled() {
      return isOn(Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
      return isOn(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
      return isOn(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
      return isOn(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
      return isOn(Level.ERROR);
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String pattern,
        @Nullable Object @Nullable [] arguments,
        @Nullable Throwable failure) {
      // All that an engine does fails when its term ends; one line has said why.
      if (DiskErrors.isTakenOver(failure) && !isOn(Level.DEBUG)) {
        return;
      }
      lines.write(
          LogLayout.render(
              Instant.EPOCH.plus(clock.wallMicros(), ChronoUnit.MICROS),
              level,
              Thread.currentThread().getName(),
              shortName,
              MessageFormatter.basicArrayFormat(pattern, arguments),
              failure));
    }
  }
}
