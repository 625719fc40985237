/**
 * The functions that act on the server or tell its state: locks, signals, notifications, files,
 * sizes, sequences, large objects and the cluster. They are bound to PostgreSQL's rows of {@code
 * pg_proc} by {@code CatalogFunctions}. Thread: the session's.
 */
@NullMarked
package org.orrery.sql.pgcatalog.admin;

import org.jspecify.annotations.NullMarked;
