/**
 * SQL types: PostgreSQL's identity of each type (OID, name, length, category), and its text and
 * binary forms. The wire, COPY, casts and literals all use these forms.
 *
 * <ul>
 *   <li>Identity: {@code SqlType}, {@code BuiltinTypes}, {@code DefinedTypes}, {@code TypeNames},
 *       {@code Typmods}.
 *   <li>Forms: one {@code TypeCodec} for each type, named {@code …Codec}, under the {@code
 *       FormatSettings} of a session.
 *   <li>Dates and intervals as text: {@code DatetimeParser}, {@code DatetimeText}, {@code
 *       IntervalParser}, {@code IntervalText}.
 *   <li>Compound values taken apart: {@code ArrayValue}, {@code RecordValue}, {@code RangeValue};
 *       {@code TypeOrder} compares them.
 * </ul>
 *
 * <p>Types and codecs are immutable; any thread may use them.
 */
@NullMarked
package org.orrery.data.type;

import org.jspecify.annotations.NullMarked;
