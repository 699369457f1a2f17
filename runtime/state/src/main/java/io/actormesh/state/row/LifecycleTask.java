package io.actormesh.state.row;

import io.actormesh.runtime.state.LifecycleStore;
import io.actormesh.state.row.JournalRow.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The message of a reminder that {@link LifecycleStore} handles, in format 1.
 *
 * @param sequenceNumber the position of the event that has scheduled the reminder
 * @param timestamp the time of that event
 * @param event the event of an expiry, or the deletion marker for an erasure
 */
public record LifecycleTask(
    String persistenceId, long sequenceNumber, long timestamp, Value event) {

  byte[] toBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(persistenceId);
      out.writeLong(sequenceNumber);
      out.writeLong(timestamp);
      out.writeInt(event.serializer());
      out.writeUTF(event.manifest());
      out.write(event.bytes());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static LifecycleTask read(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      return new LifecycleTask(
          in.readUTF(),
          in.readLong(),
          in.readLong(),
          new Value(in.readInt(), in.readUTF(), in.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
