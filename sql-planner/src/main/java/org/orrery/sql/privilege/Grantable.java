package org.orrery.sql.privilege;

import static org.orrery.sql.privilege.Privilege.ALTER_SYSTEM;
import static org.orrery.sql.privilege.Privilege.CONNECT;
import static org.orrery.sql.privilege.Privilege.CREATE;
import static org.orrery.sql.privilege.Privilege.DELETE;
import static org.orrery.sql.privilege.Privilege.EXECUTE;
import static org.orrery.sql.privilege.Privilege.INSERT;
import static org.orrery.sql.privilege.Privilege.REFERENCES;
import static org.orrery.sql.privilege.Privilege.SELECT;
import static org.orrery.sql.privilege.Privilege.SET;
import static org.orrery.sql.privilege.Privilege.TEMPORARY;
import static org.orrery.sql.privilege.Privilege.TRIGGER;
import static org.orrery.sql.privilege.Privilege.TRUNCATE;
import static org.orrery.sql.privilege.Privilege.UPDATE;
import static org.orrery.sql.privilege.Privilege.USAGE;

import org.jspecify.annotations.Nullable;

/** The kinds of objects on which there are privileges. */
public enum Grantable {
  TABLE(
      'r',
      "relation",
      Privilege.set(INSERT, SELECT, UPDATE, DELETE, TRUNCATE, REFERENCES, TRIGGER),
      0),
  COLUMN('c', "column", Privilege.set(INSERT, SELECT, UPDATE, REFERENCES), 0),
  SEQUENCE('s', "sequence", Privilege.set(SELECT, UPDATE, USAGE), 0),
  DATABASE(
      'd',
      "database",
      Privilege.set(CREATE, TEMPORARY, CONNECT),
      Privilege.set(TEMPORARY, CONNECT)),
  FUNCTION('f', "function", EXECUTE.bit(), EXECUTE.bit()),
  FOREIGN_DATA_WRAPPER('F', "foreign-data wrapper", USAGE.bit(), 0),
  FOREIGN_SERVER('S', "foreign server", USAGE.bit(), 0),
  LANGUAGE('l', "language", USAGE.bit(), USAGE.bit()),
  LARGE_OBJECT('L', "large object", Privilege.set(SELECT, UPDATE), 0),
  SCHEMA('n', "schema", Privilege.set(USAGE, CREATE), 0),
  PARAMETER('p', "parameter", Privilege.set(SET, ALTER_SYSTEM), 0),
  TABLESPACE('t', "tablespace", CREATE.bit(), 0),
  TYPE('T', "type", USAGE.bit(), USAGE.bit());

  private final char code;
  private final String noun;
  private final int all;
  private final int ofPublic;

  Grantable(char code, String noun, int all, int ofPublic) {
    this.code = code;
    this.noun = noun;
    this.all = all;
    this.ofPublic = ofPublic;
  }

  /** The letter of {@code acldefault}; null for another. */
  public static @Nullable Grantable ofCode(char code) {
    for (Grantable each : values()) {
      if (each.code == code) {
        return each;
      }
    }
    return null;
  }

  /** How messages call it. */
  public String noun() {
    return noun;
  }

  /** All its privileges. */
  public int all() {
    return all;
  }

  /** What everybody may do with an object on which nobody granted or revoked anything. */
  int ofPublic() {
    return ofPublic;
  }
}
