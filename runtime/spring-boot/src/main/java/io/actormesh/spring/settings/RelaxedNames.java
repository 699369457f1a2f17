package io.actormesh.spring.settings;

import com.typesafe.config.Config;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings that Spring's property names and environment variables refer to. */
final class RelaxedNames {

  /** Matches an element of a property name: a bracketed key or index, or a plain key. */
  private static final Pattern ELEMENT = Pattern.compile("\\[([^]]+)]|([^.\\[]+)");

  private static final Pattern INDEX = Pattern.compile("\\d{1,9}");

  /** The limit bounds the search, which tries each division of the words into keys. */
  private static final int MAX_WORDS = 24;

  private final SettingTree root;
  private final List<Setting> declared;
  private final Set<String> names = new LinkedHashSet<>();

  /**
   * Creates a resolver.
   *
   * @param properties the names of all properties, which reveal the spelling of user-defined keys
   * @param contracts the contracts, which reveal the spelling of services and operations
   */
  RelaxedNames(Config reference, Stream<String> properties, List<ServiceContract<?>> contracts) {
    this.root = SettingTree.of(reference);
    this.declared = properties.flatMap(name -> ofProperty(name).stream()).toList();
    for (ServiceContract<?> contract : contracts) {
      names.add(contract.name());
      contract.operations().forEach(operation -> names.add(operation.name()));
    }
    declared.forEach(setting -> setting.path().forEach(key -> names.add(key.toString())));
  }

  /** Returns the setting of a property such as {@code actormesh.services.cart.maxAttempts}. */
  Optional<Setting> ofProperty(String name) {
    List<MatchResult> elements = ELEMENT.matcher(name).results().toList();
    if (elements.size() < 2
        || root.knownKey(elements.get(0).group())
            .filter(elements.get(0).group()::equals)
            .isEmpty()) {
      return Optional.empty();
    }
    SettingTree position = root;
    for (MatchResult element : elements) {
      String bracketed = element.group(1);
      if (bracketed == null) {
        position = position.child(position.knownKey(element.group()).orElse(element.group()));
      } else {
        position =
            INDEX.matcher(bracketed).matches()
                ? position.element(Integer.parseInt(bracketed))
                : position.child(bracketed);
      }
    }
    return Optional.of(position.toSetting());
  }

  /** Returns the setting of a variable such as {@code ACTORMESH_SERVICES_CART_DEADLINE}. */
  Optional<Setting> ofVariable(String variable) {
    List<String> words =
        Stream.of(variable.toLowerCase(Locale.ROOT).split("_", -1))
            .filter(word -> !word.isEmpty())
            .toList();
    String letters = SettingTree.letters(variable);
    return declared.stream()
        .filter(setting -> SettingTree.letters(setting.path().toString()).equals(letters))
        .findFirst()
        .or(() -> words.size() > MAX_WORDS ? Optional.empty() : find(root, words));
  }

  /** Returns whether a property declares the setting, as a field of a list element. */
  boolean isDeclaredField(Setting setting) {
    List<Object> path = setting.path();
    return path.subList(0, path.size() - 1).stream().anyMatch(Integer.class::isInstance)
        && declared.contains(setting);
  }

  private Optional<Setting> find(SettingTree position, List<String> words) {
    if (words.isEmpty()) {
      return position.defaults() instanceof Map
          ? Optional.empty()
          : Optional.of(position.toSetting());
    }
    boolean inElement = position.kind() == SettingTree.Kind.FIELDS;
    if ((inElement || position.defaults() instanceof List)
        && INDEX.matcher(words.get(0)).matches()) {
      return find(position.element(Integer.parseInt(words.get(0))), words.subList(1, words.size()));
    }
    if (position.kind() == SettingTree.Kind.TEXT) {
      return Optional.of(position.child(name(words)).toSetting());
    }
    // An underscore separates either two keys or the words of one key. A known key is preferred.
    for (int count = words.size(); count > 0; count--) {
      List<String> rest = words.subList(count, words.size());
      Optional<Setting> found =
          position
              .knownKey(String.join("", words.subList(0, count)))
              .flatMap(key -> find(position.child(key), rest));
      if (found.isPresent()) {
        return found;
      }
    }
    if (inElement) {
      return find(position.child(words.get(0)), words.subList(1, words.size()));
    }
    return position.kind() == SettingTree.Kind.SECTION
        ? Optional.empty()
        : findNamed(position, words);
  }

  /** Takes the first words as a name: one that is known, or else the shortest that fits. */
  private Optional<Setting> findNamed(SettingTree position, List<String> words) {
    Optional<Setting> shortest = Optional.empty();
    for (int count = words.size() - 1; count > 0; count--) {
      String name = name(words.subList(0, count));
      Optional<Setting> found = find(position.child(name), words.subList(count, words.size()));
      if (found.isPresent() && names.contains(name)) {
        return found;
      }
      shortest = found.isPresent() ? found : shortest;
    }
    return shortest;
  }

  private String name(List<String> words) {
    String letters = String.join("", words);
    return names.stream()
        .filter(name -> SettingTree.letters(name).equals(letters))
        .findFirst()
        .orElse(String.join("-", words));
  }
}
