package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import io.actormesh.test.Needs;
import io.actormesh.test.Program;
import io.actormesh.test.RunningProgram;
import java.awt.image.BufferedImage;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import javax.imageio.ImageIO;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the gallery sample in its own JVM, and uses it with curl and with a browser. */
@Tag("full")
@Needs("chromium")
class GallerySampleTest {
  private static final Path SOURCES =
      Path.of("../../samples/gallery/src/main/java/io/actormesh/samples/gallery");

  @TempDir static Path folder;
  private static RunningProgram node;
  private static String url;
  private static Path image;

  @BeforeAll
  static void start() throws IOException {
    String classPath = System.getProperty("java.class.path");
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(
                    null,
                    null,
                    null,
                    "-proc:none",
                    "-d",
                    folder.toString(),
                    "-cp",
                    classPath,
                    SOURCES.resolve("Gallery.java").toString(),
                    SOURCES.resolve("TusServer.java").toString(),
                    SOURCES.resolve("GalleryApp.java").toString()))
        .isZero();
    node =
        Program.java("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")
            .arguments("-cp", folder + File.pathSeparator + classPath)
            .arguments(
                "io.actormesh.samples.gallery.GalleryApp", folder.resolve("images").toString())
            .env(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "0", "MESH_ADMIN_PORT", "0"))
            .start();
    url = "http://127.0.0.1:" + node.awaitOutput("Open http://localhost:(\\d+)").group(1);
    await()
        .atMost(30, SECONDS)
        .ignoreExceptions()
        .until(() -> curl(url + "/upload").contains("<form"));

    // Noise does not compress, so the file exceeds the default limit of a body.
    BufferedImage noise = new BufferedImage(1500, 1000, BufferedImage.TYPE_INT_RGB);
    noise.setRGB(0, 0, 1500, 1000, new Random(1).ints(1_500_000).toArray(), 0, 1500);
    image = folder.resolve("noise 1.png");
    ImageIO.write(noise, "png", image.toFile());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String curl(String... arguments) {
    return Program.of("curl", "-sS", "--noproxy", "*", "--fail-with-body")
        .arguments(arguments)
        .run()
        .assertSuccess();
  }

  /** Submits the image as a form, and returns the URL that the resulting page shows. */
  private static String upload() {
    String page = curl("-F", "image=@" + image, url + "/images");
    return url + page.substring(page.indexOf("/images/"), page.lastIndexOf('"'));
  }

  @Test
  void curlUploadsAForm() {
    Path copy = folder.resolve("from-form.png");
    curl(upload(), "-o", copy.toString());
    assertThat(copy).hasSameBinaryContentAs(image);
  }

  @Test
  void curlResumesADownload() throws IOException {
    Path copy = folder.resolve("resumed.png");
    String location = upload();
    Files.write(copy, Arrays.copyOf(Files.readAllBytes(image), 1_000_001));

    assertThat(curl("-C", "-", location, "-o", copy.toString(), "-w", "%{http_code}").strip())
        .isEqualTo("206");
    assertThat(copy).hasSameBinaryContentAs(image);
  }

  @Test
  void curlUploadsARawBody() {
    String location =
        curl(
            "-H",
            "Content-Type: image/png",
            "--data-binary",
            "@" + image,
            "-w",
            "%header{location}",
            "-o",
            folder.resolve("reply.json").toString(),
            url + "/raw-images");
    Path copy = folder.resolve("from-body.png");
    curl(url + location.strip(), "-o", copy.toString());
    assertThat(copy).hasSameBinaryContentAs(image);
  }

  @Test
  void uploadAtTenMegabitsPerSecondOutlastsTheDeadline() throws IOException {
    Path large = Files.write(folder.resolve("large.png"), new byte[25_000_000]);
    assertThat(
            curl(
                "--limit-rate",
                "1250000",
                "-H",
                "Content-Type: image/png",
                "--data-binary",
                "@" + large,
                url + "/raw-images"))
        .contains("25000000");
  }

  @Test
  void browserSubmitsTheFormAndShowsTheImages() {
    try (Browser browser = Browser.open()) {
      Page page = browser.window(1280, ColorScheme.LIGHT);
      page.navigate(url + "/upload");
      page.getByLabel("PNG images").setInputFiles(new Path[] {image, image});
      page.getByText("Upload").click();
      page.waitForURL("**/images");
      assertThat(page.evaluate("[...document.images].map(image => image.naturalWidth).join()"))
          .isEqualTo("1500,1500");
    }
  }
}
