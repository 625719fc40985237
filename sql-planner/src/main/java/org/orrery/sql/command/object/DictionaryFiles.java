package org.orrery.sql.command.object;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.data.text.CharacterTypes;
import org.orrery.sql.session.SessionAccess;

/** The files of text search dictionaries, in the directory {@code tsearch_data}. */
final class DictionaryFiles {

  /** The words of a file become a part of the catalog. */
  static final int FILE_BYTES_MAX = 8 << 20;

  private DictionaryFiles() {}

  /** The lines of a file in UTF-8; null when there is no such file. */
  static @Nullable List<String> lines(SessionAccess session, String name) {
    Path path = Path.of(session.settings().show("data_directory"), "tsearch_data", name);
    byte[] bytes;
    try (InputStream file = session.machineFiles().read(path)) {
      bytes = file.readNBytes(FILE_BYTES_MAX + 1);
    } catch (NoSuchFileException _) {
      return null;
    } catch (IOException e) {
      throw OrreryException.of(SqlState.CONFIG_FILE_ERROR, "could not read file \"%s\"", name)
          .causedBy(e);
    }
    if (bytes.length > FILE_BYTES_MAX) {
      throw OrreryException.of(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "file \"%s\" is larger than %d bytes",
          name,
          FILE_BYTES_MAX);
    }
    CharacterTypes.checkUtf8(bytes, 0, bytes.length);
    return new String(bytes, StandardCharsets.UTF_8).lines().toList();
  }
}
