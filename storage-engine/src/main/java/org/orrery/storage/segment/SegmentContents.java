package org.orrery.storage.segment;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.OrreryException;
import org.orrery.base.error.SqlState;
import org.orrery.base.list.Each;
import org.orrery.base.seam.AwayBytes.Range;
import org.orrery.storage.codec.ColumnDecoder;
import org.orrery.storage.codec.DecodeCursor;

/**
 * A segment's verified header, footer and sections.
 *
 * @param versions where the begin-csns of the rows are; null when all have the same
 * @param hasDoubtfulColumn whether the file's writer may have sorted wrongly by some column
 */
record SegmentContents(
    SegmentMeta meta,
    List<SegmentColumn> columns,
    BlockDirectory directory,
    SegmentSummary summary,
    @Nullable SectionEntry versions,
    boolean hasDoubtfulColumn) {

  /**
   * Verifies everything but the blocks.
   *
   * @throws OrreryException {@code XX001}
   */
  static SegmentContents parse(SegmentBytes source, DecoderPool decoders) {
    try {
      return new Parser(source, decoders).parse();
    } catch (ArithmeticException | IndexOutOfBoundsException e) {
      throw SegmentErrors.notASegment("value out of range").causedBy(e);
    }
  }

  private static final class Parser {
    /** The sections of most files lie within so many of their last bytes, or within this part. */
    private static final int END_BYTES_MIN = 8 << 10;

    private static final int END_DIVISOR = 128;

    private final SegmentBytes source;
    private final DecoderPool decoders;
    private final DecodeCursor cursor = new DecodeCursor();
    private int minorVersion;

    Parser(SegmentBytes source, DecoderPool decoders) {
      this.decoders = decoders;
      this.source = source;
    }

    SegmentContents parse() {
      long size = source.size();
      long endBytes = Math.min(size, Math.max(END_BYTES_MIN, size / END_DIVISOR));
      source.expect(
          List.of(new Range(0, SegmentFormat.HEADER_BYTES), new Range(size - endBytes, endBytes)));
      SegmentMeta header = parseHeader();
      try {
        return parseSections(header, size);
      } catch (OrreryException e) {
        if (e.state() != SqlState.DATA_CORRUPTED) {
          throw e;
        }
        throw SegmentErrors.corrupted(header.segmentId(), e.message()).causedBy(e);
      }
    }

    private void open(long offset, long bytes) {
      cursor.open(source.part(offset, bytes), 0, bytes);
    }

    private SegmentMeta parseHeader() {
      MemorySegment header = source.part(0, SegmentFormat.HEADER_BYTES);
      cursor.open(header, SegmentFormat.HEADER_CRC_AT, Integer.BYTES);
      int crc = cursor.getInt();
      if (crc != Crc.of(header, 0, SegmentFormat.HEADER_CRC_AT)) {
        throw SegmentErrors.notASegment("checksum of the header");
      }
      cursor.open(header, SegmentFormat.MINOR_AT, Short.BYTES);
      minorVersion = (int) cursor.getTruncated(Short.BYTES);
      cursor.open(header, 0, SegmentFormat.HEADER_CRC_AT);
      return SegmentCodec.decodeHeader(cursor);
    }

    private SegmentContents parseSections(SegmentMeta header, long size) {
      long trailer = size - SegmentFormat.TRAILER_BYTES;
      open(trailer, SegmentFormat.TRAILER_BYTES);
      int crc = cursor.getInt();
      int footerBytes = cursor.getInt();
      if (cursor.getLong() != SegmentFormat.TRAILER_MAGIC
          || footerBytes < 0
          || footerBytes > trailer - SegmentFormat.HEADER_BYTES) {
        throw SegmentErrors.notASegment("trailer");
      }
      long footer = trailer - footerBytes;
      checkFooter(footer, footerBytes, crc);
      open(footer, footerBytes);
      long rows = cursor.getLong();
      if (cursor.getLong() != size) {
        throw SegmentErrors.notASegment("length of the file");
      }
      Map<Integer, SectionEntry> table = checkSections(SectionEntry.decodeTable(cursor));
      return contents(header, rows, table);
    }

    /** The footer's checksum continues over the footer's length, which lies behind it. */
    private void checkFooter(long footer, int footerBytes, int expected) {
      var bytes = new byte[footerBytes + Integer.BYTES];
      open(footer, footerBytes);
      cursor.getBytes(bytes, 0, footerBytes);
      open(footer + footerBytes + Integer.BYTES, Integer.BYTES);
      cursor.getBytes(bytes, footerBytes, Integer.BYTES);
      if (Crc.of(bytes, 0, bytes.length) != expected) {
        throw SegmentErrors.notASegment("checksum of the footer");
      }
    }

    private Map<Integer, SectionEntry> checkSections(List<SectionEntry> entries) {
      source.expect(Each.mapped(entries, entry -> new Range(entry.offset(), entry.bytes())));
      var table = new HashMap<Integer, SectionEntry>();
      for (SectionEntry entry : entries) {
        boolean isKnown = entry.type() >= 1 && entry.type() <= SegmentFormat.SECTION_VERSIONS;
        if (!isKnown && entry.isRequired()) {
          throw SegmentErrors.notASegment("unknown required section " + entry.type());
        }
        if (!isKnown || entry.type() == SegmentFormat.SECTION_VERSIONS) {
          // Nobody may ever read it; the others are read and verified now.
          source.verify(entry);
        }
        table.put(entry.type(), entry);
      }
      return table;
    }

    private static SectionEntry section(Map<Integer, SectionEntry> table, int type) {
      SectionEntry entry = table.get(type);
      if (entry == null) {
        throw SegmentErrors.notASegment("missing section " + type);
      }
      return entry;
    }

    private SegmentContents contents(
        SegmentMeta header, long rows, Map<Integer, SectionEntry> table) {
      MemorySegment columnsAt = source.part(section(table, SegmentFormat.SECTION_COLUMNS));
      cursor.open(columnsAt, 0, columnsAt.byteSize());
      List<SegmentColumn> columns = SegmentCodec.decodeColumns(cursor);
      SegmentMeta meta = SegmentCodec.decodeSortKey(cursor, header);
      var directory =
          new BlockDirectory(
              source, section(table, SegmentFormat.SECTION_DIRECTORY), columns, decoders);
      if (directory.rowCount() != rows) {
        throw SegmentErrors.notASegment("row count");
      }
      SectionEntry at = section(table, SegmentFormat.SECTION_SUMMARY);
      SegmentSummary summary =
          SegmentSummary.of(
              rows,
              directory.blockCount(),
              source.size(),
              meta.timeColumnId(),
              decoders.lend(decoder -> summaries(at, columns, rows, decoder)));
      SectionEntry versions = table.get(SegmentFormat.SECTION_VERSIONS);
      List<Integer> doubtful = doubtfulColumnIds(summary);
      if (meta.sortColumns().stream().anyMatch(sort -> doubtful.contains(sort.columnId()))) {
        meta = meta.withKey(List.of(), meta.timeColumnId());
      }
      return new SegmentContents(meta, columns, directory, summary, versions, !doubtful.isEmpty());
    }

    /**
     * A column without NULLs is doubtful too: a merge may have left them out after they did harm.
     */
    private List<Integer> doubtfulColumnIds(SegmentSummary summary) {
      if (minorVersion > 0) {
        return List.of();
      }
      return summary.columns().stream()
          .filter(column -> column.max() instanceof Long max && max == Long.MAX_VALUE)
          .map(BlockStats::columnId)
          .toList();
    }

    private List<BlockStats> summaries(
        SectionEntry section, List<SegmentColumn> columns, long rows, ColumnDecoder decoder) {
      var summaries = new ArrayList<BlockStats>(columns.size());
      MemorySegment all = source.part(section);
      long at = 0;
      for (SegmentColumn column : columns) {
        cursor.open(all, at, all.byteSize() - at);
        long bytes = cursor.getInt() & 0xFFFF_FFFFL;
        at += Integer.BYTES;
        MemorySegment statistics = all.asSlice(at, bytes);
        summaries.add(
            ColumnStatistics.decode(column, 1, statistics, decoder).toBlockStats(0, rows));
        at += bytes;
      }
      return summaries;
    }
  }
}
