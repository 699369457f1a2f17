package io.actormesh.test.runner;

import java.io.DataInput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Notifies the runner of each finished test. The runner's read timeout therefore applies to each
 * test, and a class of many long tests does not count as hung.
 */
final class Heartbeats implements TestExecutionListener {

  private final DataOutputStream out;

  Heartbeats(DataOutputStream out) {
    this.out = out;
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (!test.isTest()) {
      return;
    }
    try {
      out.writeBoolean(false);
      out.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to send a heartbeat to the runner", e);
    }
  }

  /** Sends the result of the class, which ends its heartbeats. */
  synchronized void finish(ClassResult result) throws IOException {
    out.writeBoolean(true);
    result.writeTo(out);
    out.flush();
  }

  /** Skips the heartbeats of a class, and returns its result. */
  static ClassResult awaitResult(DataInput in) throws IOException {
    boolean finished = false;
    while (!finished) {
      finished = in.readBoolean();
    }
    return ClassResult.readFrom(in);
  }
}
