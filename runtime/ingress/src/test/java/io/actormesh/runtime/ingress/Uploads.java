package io.actormesh.runtime.ingress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.typesafe.config.ConfigUtil;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.connection.ConnectionLimits;
import io.actormesh.runtime.ingress.request.IngressSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** A contract with large files, and the parts of its forms. */
final class Uploads {
  static final String MULTIPART = "multipart/form-data; boundary=*****";
  static final String END = "--*****--\r\n";

  sealed interface Command {}

  record Store(String title, List<FormFile> file, ActorRef<Done> replyTo) implements Command {}

  record Put(FormFile file, ActorRef<Done> replyTo) implements Command {}

  record Echo(FormFile file, ActorRef<Source<byte[], NotUsed>> replyTo) implements Command {}

  @SuppressWarnings("ArrayRecordComponent") // The record is never compared.
  record Small(byte[] file, ActorRef<Done> replyTo) implements Command {}

  record Create(
      String purpose,
      Optional<String> note,
      String type,
      Source<byte[], NotUsed> file,
      ActorRef<Done> replyTo)
      implements Command {}

  /** The tests pause uploads, which must not time out on a busy machine. */
  private static final Duration PATIENT = Duration.ofMinutes(2);

  private static final long MAX_BODY = 8 << 20;

  static final ExposedService<Command> EXPOSED =
      ExposedService.of(
          ServiceContract.of("uploads", Command.class),
          http ->
              http.post("/store", Store.class, route -> route.form().maxBody(MAX_BODY))
                  .post("/raw", Put.class, route -> route.rawBody("file", "*/*").maxBody(MAX_BODY))
                  .post(
                      "/echo",
                      Echo.class,
                      route -> route.form().maxBody(MAX_BODY).produces("text/plain"))
                  .post("/small", Small.class, route -> route.form().maxBody(200_000))
                  .post(
                      "/create",
                      Create.class,
                      route -> route.form().fileType("file", "type").maxBody(MAX_BODY)));

  private Uploads() {}

  static IngressFixture start(Path directory) throws Exception {
    return start(directory, PATIENT, 1);
  }

  static IngressFixture start(Path directory, Duration bodyTimeout, long minReadRate)
      throws Exception {
    String spool =
        "spool { max-size = 1 MiB, directory = "
            + ConfigUtil.quoteString(directory.toString())
            + " }";
    IngressSettings s = IngressFixture.withConfig(spool);
    return new IngressFixture(
        new IngressSettings(
            s.listener(),
            new IngressSettings.Requests(100, 1_000, bodyTimeout, PATIENT, PATIENT, false),
            new ConnectionLimits(100, PATIENT, PATIENT.multipliedBy(2), minReadRate),
            s.drain(),
            s.stream(),
            s.security(),
            s.api(),
            s.http()),
        EXPOSED);
  }

  static String field(String name, String value) {
    return "--*****\r\nContent-Disposition: form-data; name=\""
        + name
        + "\"\r\n\r\n"
        + value
        + "\r\n";
  }

  static String file(String content) {
    return "--*****\r\nContent-Disposition: form-data; name=\"file\"; filename=\"C:\\Users\\ann\\a.webm\"\r\n"
        + "Content-Type: video/webm;codecs=vp8,opus\r\n\r\n"
        + content
        + "\r\n";
  }

  /** Returns random bytes as ISO-8859-1. */
  static String content(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return new String(bytes, ISO_8859_1);
  }

  /** Sends a form without its last bytes. */
  static Socket startUpload(int port, String path, String parts) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(60_000);
    String head =
        "POST "
            + path
            + " HTTP/1.1\r\nHost: a\r\nContent-Type: "
            + MULTIPART
            + "\r\nContent-Length: "
            + (parts.length() + END.length())
            + "\r\n\r\n";
    socket.getOutputStream().write((head + parts).getBytes(ISO_8859_1));
    return socket;
  }

  /** Sends the rest of a form, and returns the status of the response. */
  static int finishUpload(Socket socket) throws IOException {
    socket.getOutputStream().write(END.getBytes(ISO_8859_1));
    return status(socket);
  }

  static int status(Socket socket) throws IOException {
    return Integer.parseInt(
        new String(socket.getInputStream().readNBytes(12), ISO_8859_1).substring(9));
  }
}
