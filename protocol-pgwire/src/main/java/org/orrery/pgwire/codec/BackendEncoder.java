package org.orrery.pgwire.codec;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.orrery.base.error.ErrorSubject;
import org.orrery.data.ByteSink;
import org.orrery.data.ClientText;
import org.orrery.pgwire.spi.ResultColumn;

/** Appends the server's messages to a sink. One thread; holds only the sink. */
public final class BackendEncoder {

  private static final int AUTHENTICATION_OK = 0;
  private static final int AUTHENTICATION_MD5 = 5;
  private static final int AUTHENTICATION_SASL = 10;
  private static final int AUTHENTICATION_SASL_CONTINUE = 11;
  private static final int AUTHENTICATION_SASL_FINAL = 12;

  private static final int NONE = -1;

  private final ByteSink sink;
  private @Nullable ClientText text;

  /** Where a message began that was not ended; {@link #NONE} between messages. */
  private int unfinishedAt = NONE;

  public BackendEncoder(ByteSink sink) {
    this.sink = sink;
  }

  /** From now on texts go out in the client's encoding; null for UTF-8. */
  public void encodeAs(@Nullable ClientText clientText) {
    text = clientText;
  }

  /** AuthenticationOk. */
  public void authenticationOk() {
    int start = begin('R');
    sink.writeInt(AUTHENTICATION_OK);
    end(start);
  }

  /** AuthenticationMD5Password. */
  public void authenticationMd5(byte[] salt) {
    authentication(AUTHENTICATION_MD5, salt);
  }

  /** AuthenticationSASL with its mechanisms. */
  public void authenticationSasl(List<String> mechanisms) {
    int start = begin('R');
    sink.writeInt(AUTHENTICATION_SASL);
    mechanisms.forEach(this::string);
    sink.writeByte(0);
    end(start);
  }

  /** AuthenticationSASLContinue. */
  public void authenticationSaslContinue(byte[] data) {
    authentication(AUTHENTICATION_SASL_CONTINUE, data);
  }

  /** AuthenticationSASLFinal. */
  public void authenticationSaslFinal(byte[] data) {
    authentication(AUTHENTICATION_SASL_FINAL, data);
  }

  private void authentication(int code, byte[] data) {
    int start = begin('R');
    sink.writeInt(code);
    sink.writeBytes(data, 0, data.length);
    end(start);
  }

  /** NegotiateProtocolVersion: 3.0 is the newest we speak, and these options are unknown. */
  public void negotiateProtocolVersion(List<String> unknownOptions) {
    int start = begin('v');
    sink.writeInt(3 << 16);
    sink.writeInt(unknownOptions.size());
    unknownOptions.forEach(this::string);
    end(start);
  }

  /** ParameterStatus. */
  public void parameterStatus(String name, String value) {
    int start = begin('S');
    string(name);
    string(value);
    end(start);
  }

  /** NotificationResponse. */
  public void notificationResponse(int processId, String channel, String payload) {
    int start = begin('A');
    sink.writeInt(processId);
    string(channel);
    string(payload);
    end(start);
  }

  /** BackendKeyData. */
  public void backendKeyData(int processId, byte[] secretKey) {
    int start = begin('K');
    sink.writeInt(processId);
    sink.writeBytes(secretKey, 0, secretKey.length);
    end(start);
  }

  /** ReadyForQuery. */
  public void readyForQuery(char status) {
    int start = begin('Z');
    sink.writeByte(status);
    end(start);
  }

  /** ErrorResponse. Takes back a message that an exception left unfinished. */
  public void error(ReportFields fields) {
    takeBackUnfinished();
    report('E', fields);
  }

  /** Takes back a message that an exception left unfinished. */
  public void takeBackUnfinished() {
    if (unfinishedAt != NONE) {
      sink.truncate(unfinishedAt);
      unfinishedAt = NONE;
    }
  }

  /** NoticeResponse. */
  public void notice(ReportFields fields) {
    report('N', fields);
  }

  private void report(char tag, ReportFields fields) {
    int start = begin(tag);
    field('S', fields.severity());
    field('V', fields.severity());
    field('C', fields.code());
    field('M', fields.message());
    field('D', fields.detail());
    field('H', fields.hint());
    field('W', fields.context());
    ErrorSubject subject = fields.subject();
    if (subject != null) {
      field('s', subject.schema());
      field('t', subject.table());
      field('c', subject.column());
      field('d', subject.dataType());
      field('n', subject.constraint());
    }
    if (fields.position() > 0) {
      field('P', Integer.toString(fields.position()));
    }
    if (fields.innerQuery() != null) {
      field('p', Integer.toString(fields.innerPosition()));
      field('q', fields.innerQuery());
    }
    field('R', fields.routine());
    sink.writeByte(0);
    end(start);
  }

  private void field(char code, @Nullable String value) {
    if (value != null) {
      sink.writeByte(code);
      string(value);
    }
  }

  /** ParseComplete. */
  public void parseComplete() {
    empty('1');
  }

  /** BindComplete. */
  public void bindComplete() {
    empty('2');
  }

  /** CloseComplete. */
  public void closeComplete() {
    empty('3');
  }

  /** NoData. */
  public void noData() {
    empty('n');
  }

  /** EmptyQueryResponse. */
  public void emptyQueryResponse() {
    empty('I');
  }

  /** PortalSuspended. */
  public void portalSuspended() {
    empty('s');
  }

  /** CopyDone. */
  public void copyDone() {
    empty('c');
  }

  private void empty(char tag) {
    end(begin(tag));
  }

  /** CommandComplete. */
  public void commandComplete(String tag) {
    int start = begin('C');
    string(tag);
    end(start);
  }

  /** ParameterDescription. */
  public void parameterDescription(int[] types) {
    int start = begin('t');
    sink.writeShort(types.length);
    for (int type : types) {
      sink.writeInt(type);
    }
    end(start);
  }

  /** RowDescription. */
  public void rowDescription(List<ResultColumn> columns) {
    int start = begin('T');
    sink.writeShort(columns.size());
    for (ResultColumn column : columns) {
      string(column.name());
      sink.writeInt(column.tableOid());
      sink.writeShort(column.attributeNumber());
      sink.writeInt(column.described().oid());
      sink.writeShort(column.type().length());
      // A domain holds its modifier itself.
      sink.writeInt(column.described().isConstrained() ? -1 : column.typmod());
      sink.writeShort(column.format());
    }
    end(start);
  }

  /** CopyInResponse. */
  public void copyInResponse(boolean isBinary, int columnCount) {
    copyResponse('G', isBinary, columnCount);
  }

  /** The message for a relaying node that precedes CopyInResponse. */
  public void packingOffer(PackingOffer offer) {
    int start = begin(PackingOffer.TAG);
    sink.writeLong(offer.messageCount());
    sink.writeBytes(offer.key(), 0, offer.key().length);
    sink.writeBytes(offer.recipe(), 0, offer.recipe().length);
    end(start);
  }

  /** CopyOutResponse. */
  public void copyOutResponse(boolean isBinary, int columnCount) {
    copyResponse('H', isBinary, columnCount);
  }

  private void copyResponse(char tag, boolean isBinary, int columnCount) {
    int start = begin(tag);
    int format = isBinary ? 1 : 0;
    sink.writeByte(format);
    sink.writeShort(columnCount);
    for (int i = 0; i < columnCount; i++) {
      sink.writeShort(format);
    }
    end(start);
  }

  /** FunctionCallResponse; null for NULL. */
  public void functionCallResponse(byte @Nullable [] value) {
    int start = begin('V');
    sink.writeInt(value == null ? -1 : value.length);
    if (value != null) {
      sink.writeBytes(value, 0, value.length);
    }
    end(start);
  }

  /** CopyData. */
  public void copyData(byte[] bytes, int offset, int length) {
    int start = begin('d');
    sink.writeBytes(bytes, offset, length);
    end(start);
  }

  private int begin(char tag) {
    unfinishedAt = sink.length();
    sink.writeByte(tag);
    int start = sink.length();
    sink.writeInt(0);
    return start;
  }

  private void end(int start) {
    sink.putInt(start, sink.length() - start);
    unfinishedAt = NONE;
  }

  private void string(String value) {
    // A NUL would end the field early and put the client out of step.
    String safe = value.indexOf('\0') < 0 ? value : value.replace('\0', ' ');
    if (text == null) {
      sink.writeString(safe);
    } else {
      // What the client cannot read becomes a question mark: a message must get through.
      byte[] bytes = safe.getBytes(text.encoding().charset());
      sink.writeBytes(bytes, 0, bytes.length);
    }
    sink.writeByte(0);
  }
}
