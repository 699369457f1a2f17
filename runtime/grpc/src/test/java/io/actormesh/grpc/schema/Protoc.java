package io.actormesh.grpc.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Runs the protoc executable that the build downloads. */
public final class Protoc {
  private static final Path FOLDER = ModuleFiles.path("target/protoc").toAbsolutePath();

  private Protoc() {}

  /** Skips the test on a platform for which the build does not download protoc. */
  public static void assumeAvailable() {
    Prerequisites.requireLinuxOnAmd64("protoc");
  }

  /**
   * Compiles a file in {@code folder}, and returns the descriptor. Writes the generated Java
   * classes and stubs to the same folder. Fails on any warning.
   */
  public static FileDescriptorProto compile(Path folder, String name, String text)
      throws IOException {
    write(folder.resolve(name), text.getBytes(UTF_8));
    for (String wellKnown : List.of("duration", "empty", "timestamp")) {
      String file = "google/protobuf/" + wellKnown + ".proto";
      try (var in = requireNonNull(ByteString.class.getResourceAsStream("/" + file))) {
        write(folder.resolve(file), in.readAllBytes());
      }
    }
    Program.Result protoc =
        Program.of(executable("protoc"), "--fatal_warnings")
            .arguments("--plugin=" + executable("protoc-gen-grpc-java"))
            .arguments(
                "--descriptor_set_out=descriptors", "--java_out=.", "--grpc-java_out=.", name)
            .in(folder)
            .run();
    assertThat(protoc.exitCode()).as("%s%n%s", protoc.output(), text).isZero();
    return FileDescriptorSet.parseFrom(Files.readAllBytes(folder.resolve("descriptors")))
        .getFile(0);
  }

  /** Compiles all Java sources in {@code folder} to classes in the same folder. */
  public static void javac(Path folder) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-nowarn",
                "-encoding",
                "UTF-8",
                "-d",
                folder.toString(),
                "-cp",
                System.getProperty("java.class.path")));
    try (Stream<Path> files = Files.walk(folder)) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(UTF_8)).isZero();
  }

  private static void write(Path file, byte[] content) throws IOException {
    Files.createDirectories(requireNonNull(file.getParent()));
    Files.write(file, content);
  }

  private static String executable(String name) {
    File file = FOLDER.resolve(name).toFile();
    assertThat(file.setExecutable(true)).as("%s is executable", file).isTrue();
    return file.getPath();
  }
}
