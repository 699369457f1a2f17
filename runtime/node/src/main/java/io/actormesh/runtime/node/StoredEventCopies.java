package io.actormesh.runtime.node;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.ContractException;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.StoredType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Passes the events of a unit test through their stored form, as a node does. Thread-safe. */
final class StoredEventCopies {

  private record Form(StoredCodec codec, Set<Class<?>> classes) {}

  private final ServiceContract<?> contract;
  private final Map<Class<?>, Optional<Form>> forms = new ConcurrentHashMap<>();
  private final Class<?> eventType;

  StoredEventCopies(ServiceContract<?> contract, Class<?> eventType) {
    this.contract = contract;
    this.eventType = eventType;
  }

  /** Returns the copies. An event whose class only the placement declares is not copied. */
  List<?> copy(List<?> events) {
    Form form = forms.computeIfAbsent(eventType, this::readForm).orElse(null);
    return events.stream()
        .map(
            event ->
                form != null && form.classes().contains(event.getClass())
                    ? form.codec().decode(form.codec().encode(event))
                    : event)
        .toList();
  }

  List<Supplier<Object>> sources(List<?> events) {
    return copy(events).stream().<Supplier<Object>>map(event -> () -> event).toList();
  }

  private Optional<Form> readForm(Class<?> type) {
    try {
      Shape shape =
          StoredType.of(contract.name(), List.of(type), contract.conversions()).get(0).shape();
      return Optional.of(
          new Form(
              new StoredCodec(shape),
              Shapes.parts(shape).stream().map(Shape::rawType).collect(Collectors.toSet())));
    } catch (ContractException incomplete) {
      return Optional.empty();
    }
  }
}
