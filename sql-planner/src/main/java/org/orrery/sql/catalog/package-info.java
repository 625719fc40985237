/**
 * The catalog as an immutable value ({@code CatalogValue}), with one entry for each object. Each
 * committed change makes the next value; a transaction with DDL works on its own next value until
 * it commits. Thread: any.
 *
 * <ul>
 *   <li>Entries: the records named {@code …Entry}. They are one sealed family ({@code
 *       CatalogEntry}), which keeps them in one package.
 *   <li>Reading: {@code Catalog}, {@code SearchPath}, {@code Relation}, {@code RelationKind},
 *       {@code RowTypes}.
 *   <li>Changing: {@code CatalogChange}, and {@code SharedCatalog} for the committed values of all
 *       databases.
 *   <li>Dependencies: {@code Dependencies}, {@code Edges}, {@code TextReferences}, {@code Cascade},
 *       {@code Removal}.
 *   <li>Chunks as relations: the classes named {@code Chunk…}.
 *   <li>Storage: {@code EntryCodec} and {@code CatalogKeys} for entries, {@code StorageSchemas} for
 *       tables.
 * </ul>
 *
 * <p>Read next: {@code docs/design/catalog.md}.
 */
@NullMarked
package org.orrery.sql.catalog;

import org.jspecify.annotations.NullMarked;
