package org.orrery.bench.tpch;

import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The rows and queries at one scale.
 *
 * @param scale 1 gives six million line items and about 1 GB of text
 */
public record TpchData(double scale) {

  public static final int QUERY_COUNT = 22;

  /** The one constant that depends on the scale: the share of all stock that query 11 asks for. */
  private static final String STOCK_SHARE = "0.0001";

  /** Writes a table as tab-separated values; returns the number of rows. */
  long write(String table, Path file) throws IOException {
    long rowCount = 0;
    try (Writer out = Files.newBufferedWriter(file)) {
      for (TpchEntity row : TpchTable.getTable(table).createGenerator(scale, 1, 1)) {
        String line = row.toLine();
        // A bar follows every value, the last one too.
        out.write(line.replace('|', '\t'), 0, line.length() - 1);
        out.write('\n');
        rowCount++;
      }
    }
    return rowCount;
  }

  /** The statements of a query, counted from 1. The last one asks; the others create views. */
  public List<String> statements(int query) throws IOException {
    try (InputStream file = TpchTable.class.getResourceAsStream("queries/q" + query + ".sql")) {
      String text =
          new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8)
              .replaceAll("(?m)^--.*$", "")
              .replace(STOCK_SHARE, scaledShare());
      return List.of(text.strip().split(";"));
    }
  }

  private String scaledShare() {
    return new BigDecimal(STOCK_SHARE)
        .divide(BigDecimal.valueOf(scale), MathContext.DECIMAL32)
        .toPlainString();
  }
}
