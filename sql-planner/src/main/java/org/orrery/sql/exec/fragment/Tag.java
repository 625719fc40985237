package org.orrery.sql.exec.fragment;

/**
 * The first byte of a value between nodes. Both nodes run the same build, so the order may change.
 */
enum Tag {
  NULL,
  FALSE,
  TRUE,
  INT,
  LONG,
  DOUBLE,
  TEXT,
  BYTES,
  INTS,
  NUMERIC,
  LIST,
  MAP,
  ENUM,
  RECORD,
  TYPE,
  NEW_TYPE,
  EARLIER_TYPE,
  FUNCTION,
  VALUES,
  ZONE,
  ABBREVIATIONS,
  NAMES
}
