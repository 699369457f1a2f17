package io.actormesh.runtime.openapi;

import io.actormesh.runtime.ingress.openapi.Javadocs;
import java.io.IOException;
import java.io.Writer;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.annotation.processing.SupportedOptions;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;

/**
 * An annotation processor that extracts Javadoc for {@code GET /openapi.json}. It writes one
 * properties file per top-level class to {@code META-INF/actormesh/docs/}. The compiler runs it if
 * this jar is on the processor path, or on the classpath when processor discovery is enabled. Pass
 * {@code -Aactormesh.docs=off} to disable it.
 *
 * <p>The processor generates no source files and depends only on the JDK. It never fails a build:
 * if it cannot write a file, it prints a note and continues.
 */
@SupportedAnnotationTypes("*")
@SupportedOptions(JavadocProcessor.OPTION)
public final class JavadocProcessor extends AbstractProcessor {
  static final String OPTION = "actormesh.docs";

  /** Creates the processor. Called by the compiler. */
  public JavadocProcessor() {}

  @Override
  public SourceVersion getSupportedSourceVersion() {
    return SourceVersion.latest();
  }

  @Override
  public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
    if (!"off".equals(processingEnv.getOptions().get(OPTION))) {
      for (Element root : round.getRootElements()) {
        if (root instanceof TypeElement type) {
          storeJavadoc(type);
        }
      }
    }
    return false;
  }

  private void storeJavadoc(TypeElement topLevelType) {
    try {
      Map<String, String> descriptions = new TreeMap<>();
      collect(topLevelType, descriptions);
      if (!descriptions.isEmpty()) {
        write(topLevelType, descriptions);
      }
    } catch (IOException | RuntimeException e) {
      processingEnv
          .getMessager()
          .printMessage(
              Diagnostic.Kind.NOTE, "Failed to store the Javadoc of " + topLevelType + ": " + e);
    }
  }

  private void collect(TypeElement type, Map<String, String> descriptions) {
    ElementKind kind = type.getKind();
    if (kind == ElementKind.RECORD || kind == ElementKind.ENUM || kind == ElementKind.INTERFACE) {
      read(type, descriptions);
    } else if (kind == ElementKind.CLASS && ClassJavadoc.isDataClass(type)) {
      read(type, descriptions);
      ClassJavadoc.ofFields(type, processingEnv.getElementUtils())
          .forEach((field, text) -> descriptions.put(binaryName(type) + "#" + field, text));
    }
    for (Element inner : type.getEnclosedElements()) {
      if (inner instanceof TypeElement nested) {
        collect(nested, descriptions);
      }
    }
  }

  private void read(TypeElement type, Map<String, String> descriptions) {
    Elements elements = processingEnv.getElementUtils();
    String comment = elements.getDocComment(type);
    if (comment == null) {
      return;
    }
    String name = binaryName(type);
    JavadocText text = JavadocText.of(comment);
    if (!text.body().isEmpty()) {
      descriptions.put(name, text.body());
    }
    text.parameters()
        .forEach((parameter, description) -> descriptions.put(name + "#" + parameter, description));
  }

  private String binaryName(TypeElement type) {
    return processingEnv.getElementUtils().getBinaryName(type).toString();
  }

  private void write(TypeElement topLevelType, Map<String, String> descriptions)
      throws IOException {
    String file =
        Javadocs.FOLDER
            + processingEnv.getElementUtils().getBinaryName(topLevelType)
            + Javadocs.SUFFIX;
    try (Writer out =
        processingEnv
            .getFiler()
            .createResource(StandardLocation.CLASS_OUTPUT, "", file, topLevelType)
            .openWriter()) {
      for (Map.Entry<String, String> text : descriptions.entrySet()) {
        out.write(escape(text.getKey()) + "=" + escape(text.getValue()) + "\n");
      }
    }
  }

  /**
   * Escapes text for a properties file. The result is ASCII, so it does not depend on the
   * compiler's encoding. {@code Properties.store} is not used because it writes a timestamp.
   */
  private static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    text.chars()
        .forEach(
            c -> {
              boolean plain = c > ' ' && c < 127 && "\\=:#!".indexOf(c) < 0;
              escaped.append(
                  plain || (c == ' ' && !escaped.isEmpty())
                      ? Character.toString(c)
                      : "\\u" + Integer.toHexString(0x10000 | c).substring(1));
            });
    return escaped.toString();
  }
}
