package io.actormesh.validation;

import jakarta.validation.valueextraction.ExtractedValue;
import jakarta.validation.valueextraction.ValueExtractor;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * The value extractor that lets the provider accept annotations on the element type of a {@code
 * Source}. It never runs a stream, and finds an element only in the result of {@link #holding}.
 */
final class SourceExtractor implements ValueExtractor<Source<@ExtractedValue ?, ?>> {

  /** The attribute that carries the element to validate. */
  private record Element(@Nullable Object value) implements Attributes.Attribute {}

  /** Returns a source that presents one element to the provider. */
  static Source<Object, NotUsed> holding(@Nullable Object element) {
    return Source.empty().withAttributes(Attributes.apply(new Element(element)));
  }

  @Override
  public void extractValues(Source<?, ?> source, ValueExtractor.ValueReceiver receiver) {
    source
        .getAttributes()
        .getAttribute(Element.class)
        .ifPresent(element -> receiver.iterableValue("<stream element>", element.value()));
  }
}
