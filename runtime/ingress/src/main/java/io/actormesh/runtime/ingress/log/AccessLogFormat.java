package io.actormesh.runtime.ingress.log;

import static io.actormesh.runtime.ingress.log.AccessLogField.ATTEMPTS;
import static io.actormesh.runtime.ingress.log.AccessLogField.BODY;
import static io.actormesh.runtime.ingress.log.AccessLogField.BYTES_IN;
import static io.actormesh.runtime.ingress.log.AccessLogField.BYTES_OUT;
import static io.actormesh.runtime.ingress.log.AccessLogField.CALLER;
import static io.actormesh.runtime.ingress.log.AccessLogField.CAUSES;
import static io.actormesh.runtime.ingress.log.AccessLogField.CLIENT;
import static io.actormesh.runtime.ingress.log.AccessLogField.DETAIL;
import static io.actormesh.runtime.ingress.log.AccessLogField.ELEMENTS_IN;
import static io.actormesh.runtime.ingress.log.AccessLogField.ELEMENTS_OUT;
import static io.actormesh.runtime.ingress.log.AccessLogField.ENDPOINT;
import static io.actormesh.runtime.ingress.log.AccessLogField.METHOD;
import static io.actormesh.runtime.ingress.log.AccessLogField.OPERATION;
import static io.actormesh.runtime.ingress.log.AccessLogField.OUTCOME;
import static io.actormesh.runtime.ingress.log.AccessLogField.PATH;
import static io.actormesh.runtime.ingress.log.AccessLogField.PRIORITY;
import static io.actormesh.runtime.ingress.log.AccessLogField.PROTOCOL;
import static io.actormesh.runtime.ingress.log.AccessLogField.QUERY;
import static io.actormesh.runtime.ingress.log.AccessLogField.QUEUED;
import static io.actormesh.runtime.ingress.log.AccessLogField.REQUEST_ID;
import static io.actormesh.runtime.ingress.log.AccessLogField.ROUTE;
import static io.actormesh.runtime.ingress.log.AccessLogField.SERVED;
import static io.actormesh.runtime.ingress.log.AccessLogField.SERVICE;
import static io.actormesh.runtime.ingress.log.AccessLogField.STARTED;
import static io.actormesh.runtime.ingress.log.AccessLogField.STATUS;
import static io.actormesh.runtime.ingress.log.AccessLogField.STREAM;
import static io.actormesh.runtime.ingress.log.AccessLogField.TOTAL;
import static io.actormesh.runtime.ingress.log.AccessLogField.TRACE_ID;
import static io.actormesh.runtime.ingress.log.AccessLogField.USER_AGENT;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Formats an access log record as a single line of JSON. All non-ASCII characters are escaped to
 * prevent log injection, regardless of which characters a log reader treats as line terminators.
 */
final class AccessLogFormat {

  /** The maximum length of a string value. Longer values are truncated. */
  private static final int MAX_VALUE_LENGTH = 2048;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final JsonFactory JSON =
      JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private final JsonGenerator json;

  private AccessLogFormat(JsonGenerator json) {
    this.json = json;
  }

  /** Returns the record as a line of JSON, without a line terminator. */
  static String of(AccessLogRecord record) {
    StringWriter text = new StringWriter(512);
    try (JsonGenerator json = JSON.createGenerator(text)) {
      new AccessLogFormat(json).write(record);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private void write(AccessLogRecord record) throws IOException {
    json.writeStartObject();
    writeString(AccessLogField.TIME, TIME.format(Instant.ofEpochMilli(record.timeMillis())));
    writeString(REQUEST_ID, record.requestId());
    writeString(TRACE_ID, record.traceId());
    writeRequest(record.head());
    writeNumber(STATUS, record.status());
    writeString(OUTCOME, record.outcome());
    writeStrings(CAUSES, record.causes());
    writeString(DETAIL, record.detail());
    writeString(STARTED, record.started());
    writeCall(record.called());
    writeMillis(TOTAL, record.times().total());
    writeMillis(BODY, record.times().body());
    writeMillis(QUEUED, record.times().queued());
    writeMillis(SERVED, record.times().served());
    writeNumber(BYTES_IN, record.bytesIn());
    writeNumber(BYTES_OUT, record.bytesOut());
    writeStream(record.streamed());
    json.writeEndObject();
  }

  private void writeRequest(AccessLogRecord.Head head) throws IOException {
    writeString(CLIENT, head.client());
    writeString(CALLER, head.caller());
    writeString(USER_AGENT, head.userAgent());
    writeString(PROTOCOL, head.protocol());
    writeString(METHOD, head.method());
    writeString(PATH, head.path());
    writeString(QUERY, head.query());
    writeString(ROUTE, head.route());
  }

  private void writeCall(AccessLogRecord.Called called) throws IOException {
    writeString(AccessLogField.CLUSTER, called.cluster());
    writeString(SERVICE, called.service());
    writeString(OPERATION, called.operation());
    writeString(PRIORITY, called.priority());
    writeString(ENDPOINT, called.endpoint());
    writeNumber(ATTEMPTS, called.attempts());
  }

  private void writeStream(AccessLogRecord.@Nullable Streamed streamed) throws IOException {
    if (streamed != null) {
      writeString(STREAM, streamed.end());
      writeNumber(ELEMENTS_OUT, streamed.sent());
      writeNumber(ELEMENTS_IN, streamed.received());
    }
  }

  private void writeString(AccessLogField field, @Nullable String value) throws IOException {
    if (value != null) {
      String truncated =
          value.length() <= MAX_VALUE_LENGTH ? value : value.substring(0, MAX_VALUE_LENGTH) + "…";
      json.writeStringField(field.key(), truncated);
    }
  }

  private void writeStrings(AccessLogField field, List<String> values) throws IOException {
    if (!values.isEmpty()) {
      json.writeArrayFieldStart(field.key());
      for (String value : values) {
        json.writeString(value);
      }
      json.writeEndArray();
    }
  }

  private void writeNumber(AccessLogField field, long value) throws IOException {
    if (value >= 0) {
      json.writeNumberField(field.key(), value);
    }
  }

  private void writeMillis(AccessLogField field, long micros) throws IOException {
    if (micros >= 0) {
      json.writeNumberField(field.key(), BigDecimal.valueOf(micros, 3));
    }
  }
}
