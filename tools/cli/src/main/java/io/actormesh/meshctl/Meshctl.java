package io.actormesh.meshctl;

import static java.util.Objects.requireNonNullElse;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The entry point of {@code meshctl}, the command-line tool that inspects and manages a mesh
 * through the admin port of any node.
 */
@Command(
    name = "meshctl",
    description = "Inspects and manages a mesh through the admin port of any node.",
    synopsisSubcommandLabel = "<command>",
    sortOptions = false)
public final class Meshctl {

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Prints the version and exits.")
  @SuppressWarnings("unused") // picocli reads this field reflectively.
  private boolean version;

  private Meshctl() {}

  /** Runs a command and exits the process with the command's exit code. */
  public static void main(String[] args) {
    CommandEnvironment environment =
        new CommandEnvironment(
            writer(FileDescriptor.out),
            writer(FileDescriptor.err),
            System.in,
            System.getenv(),
            InstantSource.system(),
            Boolean.getBoolean("meshctl.terminal"));
    System.exit(run(environment, args));
  }

  /**
   * Runs one command.
   *
   * @return the exit code
   */
  public static int run(CommandEnvironment environment, String... args) {
    int code = commandLine(environment).execute(args);
    environment.out().flush();
    environment.err().flush();
    return code;
  }

  /** Creates the command line with all subcommands. */
  static CommandLine commandLine(CommandEnvironment environment) {
    CommandContext context = new CommandContext(environment);
    CommandSpec root = CommandSpec.forAnnotatedObject(new Meshctl());
    root.version(
        "meshctl "
            + requireNonNullElse(
                Meshctl.class.getPackage().getImplementationVersion(), "(not packaged)"));
    root.addMixin("common", CommandSpec.forAnnotatedObject(context.options()));
    CommandLine line = new CommandLine(root);
    Commands.addTo(line, context);
    return line.setOut(environment.out())
        .setErr(environment.err())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler((e, args) -> handleUsageError(e))
        .setExecutionExceptionHandler(Meshctl::handleExecutionError);
  }

  /**
   * Prints a usage error and returns the exit code. The full help is printed only if the subcommand
   * is missing, because it would scroll the error message out of view.
   */
  private static int handleUsageError(ParameterException e) {
    CommandLine line = e.getCommandLine();
    PrintWriter err = line.getErr();
    err.println("meshctl: " + e.getMessage());
    UnmatchedArgumentException.printSuggestions(e, err);
    boolean noCommand = e.getArgSpec() == null && !(e instanceof UnmatchedArgumentException);
    if (noCommand && !line.getSubcommands().isEmpty()) {
      line.usage(err);
    } else {
      err.println("Run '" + line.getCommandSpec().qualifiedName() + " --help' for usage.");
    }
    return ExitStatus.USAGE.code();
  }

  private static int handleExecutionError(Exception failure, CommandLine line, ParseResult parsed) {
    PrintWriter err = line.getErr();
    if (failure instanceof CommandFailure commandFailure) {
      err.println("meshctl: " + commandFailure.text());
      err.flush();
      return commandFailure.status().code();
    }
    if (failure instanceof ParameterException e) {
      throw e;
    }
    failure.printStackTrace(err);
    err.flush();
    return ExitStatus.INTERNAL_ERROR.code();
  }

  private static PrintWriter writer(FileDescriptor descriptor) {
    OutputStream out = new FileOutputStream(descriptor);
    return new PrintWriter(out, false, StandardCharsets.UTF_8);
  }
}
