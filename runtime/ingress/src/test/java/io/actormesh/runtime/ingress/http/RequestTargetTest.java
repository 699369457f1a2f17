package io.actormesh.runtime.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.pekko.http.scaladsl.model.HttpHeader;
import org.apache.pekko.http.scaladsl.model.HttpRequest$;
import org.apache.pekko.http.scaladsl.model.IllegalUriException;
import org.apache.pekko.http.scaladsl.model.Uri;
import org.apache.pekko.http.scaladsl.model.Uri$;
import org.apache.pekko.http.scaladsl.model.headers.Host;
import org.parboiled2.ParserInput$;
import scala.collection.immutable.ArraySeq$;
import scala.collection.immutable.Seq;

class RequestTargetTest {

  private static final Host HOST = Host.apply("shop.test", 8080);

  @SuppressWarnings("unchecked")
  private static final Seq<HttpHeader> HEADER =
      (Seq<HttpHeader>)
          (Seq<?>) ArraySeq$.MODULE$.unsafeWrapArray(new HttpHeader[] {(HttpHeader) HOST});

  @Property(tries = 2000, seed = "1")
  void parsesTargetsLikePekkoHttp(@ForAll("targets") String target) {
    assertThat(describe(() -> RequestTarget.parse(target, HOST, HEADER, false)))
        .isEqualTo(describe(() -> parseWithPekko(target)));
  }

  @Property(tries = 2000, seed = "1")
  void rendersPathsLikePekkoHttp(@ForAll("targets") String target) {
    if (!describe(() -> parseWithPekko(target)).equals("none")) {
      Uri uri = parseWithPekko(target);
      assertThat(RequestTarget.pathString(target, uri)).isEqualTo(uri.path().toString());
    }
  }

  private static Uri parseWithPekko(String target) {
    return HttpRequest$.MODULE$.effectiveUri(
        Uri$.MODULE$.parseHttpRequestTarget(
            ParserInput$.MODULE$.apply(target),
            StandardCharsets.UTF_8,
            org.apache.pekko.http.scaladsl.model.Uri$ParsingMode$Relaxed$.MODULE$),
        HEADER,
        false,
        HOST);
  }

  private static String describe(Supplier<Uri> uri) {
    try {
      Uri parsed = uri.get();
      return parsed + " " + parsed.path() + " " + parsed.rawQueryString();
    } catch (IllegalUriException e) {
      return "none";
    }
  }

  @Provide
  Arbitrary<String> targets() {
    return Arbitraries.of(
            "/", "/", "a", "Zz9", "-", "_", "~", ".", "..", "?", "=", "&", "+", "%41", "%2", "%zz",
            ":", "[", "\u00e4", "#")
        .list()
        .ofMaxSize(12)
        .map(parts -> "/" + String.join("", parts));
  }
}
