package org.orrery.sql.session;

import org.jspecify.annotations.Nullable;
import org.orrery.sql.catalog.CatalogValue;

/**
 * The catalog at an open savepoint of a transaction that had changed it.
 *
 * @param own what the transaction saw
 * @param committed the same without the transaction's changes
 * @param earlier the last other catalog at an open savepoint before
 */
public record SavedCatalog(
    CatalogValue own, CatalogValue committed, @Nullable SavedCatalog earlier) {}
