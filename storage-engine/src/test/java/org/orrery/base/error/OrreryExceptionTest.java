package org.orrery.base.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class OrreryExceptionTest {

  private static OrreryException raised() {
    return OrreryException.of(SqlState.IO_ERROR, "could not read %d", 7);
  }

  @Test
  void aCopyHasTheFirstStackTraceAndLeavesItsOriginalAlone() {
    OrreryException first = raised();
    var cause = new IOException("disk");
    OrreryException copy = first.withHint("Again.").causedBy(cause).at(3);

    var printed = new StringWriter();
    copy.printStackTrace(new PrintWriter(printed));
    assertThat(printed.toString()).contains("could not read 7", ".raised(", "Caused by:", "disk");
    assertThat(copy.getStackTrace()).isEqualTo(first.getStackTrace());
    assertThat(copy.hint()).isEqualTo("Again.");
    assertThat(copy.position()).isEqualTo(3);
    assertThat(copy).hasCause(cause);
    assertThat(first).hasNoCause();
    assertThat(first.hint()).isNull();
    assertThat(first.position()).isEqualTo(OrreryException.NO_POSITION);
  }
}
