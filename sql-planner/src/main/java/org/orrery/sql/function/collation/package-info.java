/**
 * What a collation does to texts: their order, their equality and the case of their letters.
 *
 * <p>Storage and operators know only the order of bytes. Under any other collation the binder
 * compares, sorts and groups {@linkplain org.orrery.sql.function.collation.SortKeys sort keys} in
 * the place of texts, so no statistic or index of a text is ever used for the wrong order. {@link
 * org.orrery.sql.function.collation.OrderKeys} are such bytes for arrays, ranges and jsonb.
 */
@NullMarked
package org.orrery.sql.function.collation;

import org.jspecify.annotations.NullMarked;
