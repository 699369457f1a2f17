package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.testkit.MeshCluster;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the clients that common generators produce from {@code /openapi.json} compile and can
 * make calls.
 */
@Tag("release")
class GeneratedClientsTest {

  /** The directory into which the build downloads the generators. */
  private static final Path GENERATORS = Path.of("target/generators");

  private static final Path CALLERS = Path.of("src/test/clients");

  private static MeshNode node;
  @TempDir static Path folder;
  private static Path api;

  @BeforeAll
  static void start() throws IOException {
    node =
        MeshNode.builder()
            .host(PageSamples.CONTRACT, PageSamples::create)
            .expose(
                PageSamples.CONTRACT,
                http ->
                    http.withDefaultRoutes()
                        .get("/shelves/{shelf}{?tags,sort}", PageSamples.Find.class)
                        .get("/watch/{id}", PageSamples.Watch.class))
            .environment(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .start();
    await().atMost(Duration.ofSeconds(30)).until(node::ready);
    api = Files.writeString(folder.resolve("openapi.json"), Http.get(uri("/openapi.json")));
  }

  @AfterAll
  static void stop() {
    node.kill().toCompletableFuture().orTimeout(30, SECONDS).join();
  }

  private static URI uri(String path) {
    return URI.create("http://127.0.0.1:" + node.httpPort().orElseThrow() + path);
  }

  @Test
  void javaClientFromOpenapiGeneratorWorks() throws Exception {
    assertThat(runJavaClient("7.14.0")).containsExactlyElementsOf(expectedOutput("Hello."));
  }

  @Test
  @Tag("soak")
  void javaClientFromLaterGeneratorVersionWorks() throws Exception {
    assertThat(runJavaClient("7.27.0")).containsExactlyElementsOf(expectedOutput("Hello."));
  }

  @Test
  void typeScriptClientFromOpenapiTypescriptWorks() throws Exception {
    Path work = copyFiles(CALLERS, folder.resolve("typescript"));
    run(work, "npm", "ci", "--no-progress", "--prefer-offline");
    String generator = "node_modules/openapi-typescript/bin/cli.js";
    run(work, "node", generator, api.toString(), "-o", "api.ts");
    run(work, "node", "node_modules/typescript/bin/tsc");

    assertThat(run(work, "node", "caller.js", uri("").toString()).lines())
        .containsExactlyElementsOf(expectedOutput("t2"));
  }

  @Test
  void generatedClientSendsFormsAndFiles() throws Exception {
    Path tools = copyFiles(CALLERS, folder.resolve("tools"));
    Path work = copyFiles(CALLERS.resolve("files"), tools.resolve("files"));
    run(tools, "npm", "ci", "--no-progress", "--prefer-offline");
    try (MeshCluster mesh =
        MeshCluster.builder()
            .config(
                "actormesh.ingress { auth.required = on, access.rules = [{ allow = [anyone], routes = [/openapi.json] }] }")
            .each((builder, index) -> new Archive().declare(builder))
            .start()) {
      Path document =
          Files.writeString(work.resolve("openapi.json"), Http.get(mesh.uri("/openapi.json")));
      generate("7.14.0", document, work.resolve("client"), "--generator-name=typescript-fetch");
      run(work, "node", "../node_modules/typescript/bin/tsc");

      String base = mesh.uri("/").toString().replaceFirst("/$", "");
      assertThat(run(work, "node", "caller.js", base, Archive.SESSION).lines())
          .containsExactly(
              "5",
              "Plan plan.bin",
              "image/png 131072",
              "a&b[1, 2]",
              "c[3, 4]",
              "404 No such file.");
    }
  }

  private static Path copyFiles(Path source, Path target) throws IOException {
    Files.createDirectories(target);
    try (Stream<Path> files = Files.list(source)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, target.resolve(file.getFileName()));
      }
    }
    return target;
  }

  private static List<String> expectedOutput(String last) {
    return List.of(
        "Hello, Ann!", "west wing", "t1", "t2", "t3", last, "422 MESH-REJECTED sold-out");
  }

  private static List<String> runJavaClient(String version) throws Exception {
    Path generated = folder.resolve("java-" + version);
    generate(
        version,
        api,
        generated,
        "--generator-name=java",
        "--library=native",
        "--global-property=apis,models,supportingFiles,apiTests=false,modelTests=false,"
            + "apiDocs=false,modelDocs=false",
        "--additional-properties=openApiNullable=false,useJakartaEe=true");
    return call(compile(generated));
  }

  private static void generate(String version, Path document, Path output, String... options) {
    Path generator = GENERATORS.resolve("openapi-generator-cli-" + version + ".jar");
    Prerequisites.require(
        Files.exists(generator), "OpenAPI Generator " + version + ", which Maven downloads");
    Program.java(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-jar",
            generator.toAbsolutePath().toString())
        .arguments("generate", "--input-spec=" + document, "--output=" + output)
        .arguments(options)
        .in(folder)
        .timeout(Duration.ofMinutes(5))
        .run()
        .assertSuccess();
  }

  private static Path compile(Path generated) throws IOException {
    List<Path> sources = new ArrayList<>(List.of(CALLERS.resolve("JavaCaller.java")));
    try (Stream<Path> files = Files.walk(generated.resolve("src/main/java"))) {
      files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
    }
    String libraries =
        Stream.concat(
                Stream.of(
                        ObjectMapper.class,
                        JsonFactory.class,
                        JsonProperty.class,
                        JavaTimeModule.class)
                    .map(GeneratedClientsTest::jar),
                Stream.of(GENERATORS.resolve("jakarta.annotation-api.jar").toString()))
            .collect(Collectors.joining(File.pathSeparator));
    Path classes = Files.createDirectories(generated.resolve("classes"));
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter output = new StringWriter();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      List<String> options =
          List.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", libraries);
      boolean compiled =
          compiler
              .getTask(
                  output, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(compiled).as(output.toString()).isTrue();
    }
    return classes;
  }

  private static String jar(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()))
        .toString();
  }

  @SuppressWarnings("unchecked") // JavaCaller implements this function type.
  private static List<String> call(Path classes) throws Exception {
    URL[] all = {classes.toUri().toURL()};
    try (URLClassLoader client =
        new URLClassLoader(all, GeneratedClientsTest.class.getClassLoader())) {
      Object caller = client.loadClass("JavaCaller").getConstructor().newInstance();
      return ((Function<String, List<String>>) caller).apply(uri("").toString());
    }
  }

  /**
   * Runs a command and returns its output. Fails the test, with that output, if the command fails.
   */
  private static String run(Path directory, String... command) {
    return Program.of(command).in(directory).timeout(Duration.ofMinutes(5)).run().assertSuccess();
  }
}
