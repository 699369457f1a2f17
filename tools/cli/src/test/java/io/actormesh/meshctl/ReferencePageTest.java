package io.actormesh.meshctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Generates {@code docs/reference/meshctl.md} from the help texts of the commands. It cannot use
 * {@code GeneratedPage}, because meshctl is built without the other modules.
 */
class ReferencePageTest {

  private static final String BEGIN = "<!-- Generated from the commands. -->\n";
  private static final String END = "<!-- End of the commands. -->\n";

  @Test
  void pageMatchesCommands() throws IOException {
    String page = Files.readString(page());
    String expected = commonOptions() + commands(root()) + exitCodes() + "\n";
    int from = page.indexOf(BEGIN) + BEGIN.length();
    int to = page.indexOf(END);
    if (Boolean.getBoolean("pages.write")) {
      Files.writeString(page(), page.substring(0, from) + expected + page.substring(to));
    } else {
      assertThat(page.substring(from, to))
          .as("To update the page, run this test with -Dtest.jvm.extra=-Dpages.write=true")
          .isEqualTo(expected);
    }
  }

  private static String wrap(String line, String indent) {
    return line.replaceAll("\\G(?=.{139})(.{1,138}) ", "$1\n" + indent);
  }

  private static CommandLine root() {
    PrintWriter nullWriter = new PrintWriter(PrintWriter.nullWriter());
    return Meshctl.commandLine(
        new CommandEnvironment(
            nullWriter,
            nullWriter,
            InputStream.nullInputStream(),
            Map.of(),
            InstantSource.system(),
            false));
  }

  private static String commonOptions() {
    return "\n## Options of every command\n" + list(arguments(root(), true));
  }

  private static String commands(CommandLine root) {
    return root.getSubcommands().values().stream()
        .map(each -> each.getSubcommands().isEmpty() ? section("##", each, Set.of()) : group(each))
        .collect(Collectors.joining());
  }

  /** Returns the sections of a group of commands, which describe each shared argument once. */
  private static String group(CommandLine group) {
    Collection<CommandLine> commands = group.getSubcommands().values();
    Map<String, List<ArgSpec>> uses =
        commands.stream()
            .flatMap(each -> arguments(each, false))
            .collect(
                Collectors.groupingBy(
                    ReferencePageTest::name, LinkedHashMap::new, Collectors.toList()));
    uses.values().removeIf(args -> args.size() == 1 || haveDifferentDescriptions(args));
    return "\n## "
        + group.getCommandSpec().qualifiedName()
        + "\n\nThese commands share the following arguments:\n"
        + list(uses.values().stream().map(args -> args.get(0)))
        + commands.stream()
            .map(each -> section("###", each, uses.keySet()))
            .collect(Collectors.joining());
  }

  private static boolean haveDifferentDescriptions(List<ArgSpec> args) {
    return args.stream().map(ReferencePageTest::description).distinct().count() > 1;
  }

  private static String section(String level, CommandLine line, Set<String> shared) {
    CommandSpec spec = line.getCommandSpec();
    String sharedOptions =
        arguments(line, false)
            .filter(each -> each.isOption() && shared.contains(name(each)))
            .map(each -> "`" + ((OptionSpec) each).longestName() + "`")
            .collect(Collectors.joining(", "));
    return "\n"
        + level
        + " "
        + spec.qualifiedName()
        + parameters(spec)
        + "\n\n"
        + wrap(
            String.join(" ", spec.usageMessage().description())
                + (sharedOptions.isEmpty() ? "" : " Accepts " + sharedOptions + "."),
            "")
        + "\n"
        + list(arguments(line, false).filter(each -> !shared.contains(name(each))));
  }

  private static String parameters(CommandSpec spec) {
    return spec.positionalParameters().stream()
        .map(each -> each.required() ? each.paramLabel() : "[" + each.paramLabel() + "]")
        .map(each -> " " + each.replace("<", "*").replace(">", "*"))
        .collect(Collectors.joining());
  }

  private static Stream<ArgSpec> arguments(CommandLine line, boolean common) {
    CommandSpec spec = line.getCommandSpec();
    return Stream.<ArgSpec>concat(spec.positionalParameters().stream(), spec.options().stream())
        .filter(each -> !isStandard(each) && common == isInherited(each));
  }

  private static String list(Stream<ArgSpec> arguments) {
    String items =
        arguments
            .map(each -> wrap("- `" + name(each) + "`: " + description(each), "  ") + "\n")
            .collect(Collectors.joining());
    return items.isEmpty() ? "" : "\n" + items;
  }

  private static boolean isStandard(ArgSpec arg) {
    return arg instanceof OptionSpec option && (option.usageHelp() || option.versionHelp());
  }

  private static boolean isInherited(ArgSpec arg) {
    return arg.scopeType() == CommandLine.ScopeType.INHERIT;
  }

  private static String name(ArgSpec arg) {
    if (arg instanceof PositionalParamSpec) {
      return arg.paramLabel();
    }
    String names = String.join("`, `", ((OptionSpec) arg).names());
    return arg.arity().max() == 0 ? names : names + " " + arg.paramLabel();
  }

  private static String description(ArgSpec arg) {
    return Arrays.stream(arg.description())
        .map(line -> line.replace("<", "&lt;"))
        .collect(Collectors.joining(" "));
  }

  private static String exitCodes() {
    return "\n## Exit codes\n\n| Code | Meaning |\n|---|---|\n"
        + Arrays.stream(ExitStatus.values())
            .map(each -> "| " + each.code() + " | " + each.meaning() + " |\n")
            .collect(Collectors.joining());
  }

  /** Returns the reference page. The working directory is either the module or the project root. */
  private static Path page() {
    Path fromRoot = Path.of("docs", "reference", "meshctl.md");
    return Files.exists(fromRoot) ? fromRoot : Path.of("../..").resolve(fromRoot);
  }
}
