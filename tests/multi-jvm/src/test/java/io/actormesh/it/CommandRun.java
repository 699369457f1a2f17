package io.actormesh.it;

import io.actormesh.meshctl.CommandEnvironment;
import io.actormesh.meshctl.Meshctl;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/** The exit code and output of a meshctl command. */
record CommandRun(int code, String out, String err) {

  /**
   * Runs a meshctl command in this JVM.
   *
   * @param address the address of an admin port
   */
  static CommandRun of(String address, String... args) {
    return with(Map.of("MESHCTL_ADDRESS", address), args);
  }

  /** Runs a meshctl command in this JVM, with only the given environment variables. */
  static CommandRun with(Map<String, String> variables, String... args) {
    Map<String, String> all = new HashMap<>(variables);
    all.put("HOME", "/nowhere");
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    CommandEnvironment environment =
        new CommandEnvironment(
            new PrintWriter(out),
            new PrintWriter(err),
            InputStream.nullInputStream(),
            all,
            InstantSource.system(),
            false);
    return new CommandRun(Meshctl.run(environment, args), out.toString(), err.toString());
  }
}
