package io.actormesh.durable.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.typesafe.config.ConfigFactory;
import io.actormesh.durable.types.TypeChange.Value;
import io.actormesh.durable.types.TypeChange.Version;
import io.actormesh.durable.types.TypeLayout.Style;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.StoredSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates two releases of a type for each kind of change, and exchanges values between them. The
 * seed, which {@code -Devolution.seed} replaces, selects the values and the surroundings.
 */
@Tag("full")
class GeneratedEvolutionTest {
  private static final long SEED = Long.getLong("evolution.seed", 4711);

  @TempDir static Path folder;

  private static List<Case> cases;
  private static URLClassLoader loader;
  private static ObjectMapper jackson;

  /** One release of a case, as the writer of values. */
  record Side(Version version, Release release) {}

  record Case(TypeChange change, TypeLayout layout, Side before, Side after) {
    @Override
    public String toString() {
      return change.row()
          + ": "
          + change.before().type()
          + " to "
          + change.after().type()
          + " in a "
          + layout.style()
          + " in "
          + layout.holder().type();
    }
  }

  @BeforeAll
  static void generate() throws Exception {
    Random random = new Random(SEED);
    List<TypeChange> changes = new ArrayList<>();
    List<TypeLayout> layouts = new ArrayList<>();
    List<String> arguments =
        new ArrayList<>(List.of("-parameters", "-proc:none", "-d", folder.toString()));
    for (Style style : Style.values()) {
      for (TypeChange change : changesOf(style, random)) {
        TypeLayout layout = TypeLayout.random(random, style);
        arguments.add(write("before" + changes.size(), layout, change.before()));
        arguments.add(write("after" + changes.size(), layout, change.after()));
        changes.add(change);
        layouts.add(layout);
      }
    }
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, errors, errors, arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();

    loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, Release.class.getClassLoader());
    cases = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      TypeChange change = changes.get(i);
      cases.add(
          new Case(
              change,
              layouts.get(i),
              new Side(change.before(), new Release(loader, "before" + i)),
              new Side(change.after(), new Release(loader, "after" + i))));
    }
    jackson = pekkoMapper();
  }

  private static List<TypeChange> changesOf(Style style, Random random) {
    return Stream.of(
            TypeChange.additions(random),
            TypeChange.renames(random),
            TypeChange.typeChanges(random),
            TypeChange.alternatives())
        .flatMap(List::stream)
        .filter(
            change ->
                Stream.of(change.before(), change.after())
                    .allMatch(
                        each -> style.isBean() ? each.check().isEmpty() : each.initial() == null))
        .toList();
  }

  private static String write(String packageName, TypeLayout layout, Version version)
      throws IOException {
    Path file = Files.createDirectory(folder.resolve(packageName)).resolve("Types.java");
    return Files.writeString(file, layout.source(packageName, version)).toString();
  }

  private static ObjectMapper pekkoMapper() {
    ActorTestKit kit =
        ActorTestKit.create(ConfigFactory.parseString("pekko.actor.provider = local"));
    try {
      return JacksonObjectMapperProvider.get(kit.system())
          .getOrCreate("jackson-cbor", Optional.of(new CBORFactory()));
    } finally {
      kit.shutdownTestKit();
    }
  }

  @AfterAll
  static void closeLoader() throws IOException {
    if (loader != null) {
      loader.close();
    }
  }

  static List<Case> cases() {
    return cases;
  }

  static Stream<Case> addedFields() {
    return cases.stream().filter(each -> each.change().row().equals(TypeChange.ADD));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void storedValuesAreReadInBothDirections(Case test) {
    assertStored(test.change(), test.before(), test.after());
    assertStored(test.change(), test.after(), test.before());
  }

  @Test
  void entitiesRecoverFromEventsAndSnapshotsInBothDirections() {
    List<Case> records =
        cases.stream()
            .filter(
                each -> each.layout().style() == Style.RECORD && each.change().passesSchemaTest())
            .toList();
    List<TypeChange> changes = records.stream().map(Case::change).toList();
    List<Side> before = records.stream().map(Case::before).toList();
    List<Side> after = records.stream().map(Case::after).toList();
    EvolvingEntities entities = new EvolvingEntities();

    try (MeshCluster mesh = entities.start(before)) {
      entities.write(mesh, "old", before);
    }
    try (MeshCluster mesh = entities.start(after)) {
      entities.assertReads(mesh, "old", changes, before);
      entities.write(mesh, "new", after);
    }
    try (MeshCluster mesh = entities.start(before)) {
      entities.assertReads(mesh, "new", changes, after);
    }
  }

  private static void assertStored(TypeChange change, Side writer, Side reader) {
    StoredCodec codec = reader.release().stored();
    List<Value> values = writer.version().values();
    for (int i = 0; i < values.size(); i++) {
      Object written = writer.release().samples().create(i, 1);
      byte[] bytes = writer.release().stored().encode(written);
      String expected = change.whenStored(values.get(i));
      if (expected.equals(TypeChange.FAILS)) {
        assertThatThrownBy(() -> codec.decode(bytes), values.get(i).expression())
            .isInstanceOf(CodecException.class)
            .hasMessageContaining(reader.version().name());
      } else {
        assertThat(reader.release().samples().describe(codec.decode(bytes)))
            .as(values.get(i).expression())
            .containsExactly(expected, writer.release().samples().describe(written).get(1));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void messagesAndRepliesArriveInBothDirectionsWithEveryCodec(Case test) {
    assertSent(test.change(), test.before(), test.after());
    assertSent(test.change(), test.after(), test.before());
  }

  private static void assertSent(TypeChange change, Side writer, Side reader) {
    Optional<String> incompatibility = reader.release().findIncompatibility(writer.release());
    if (!change.callable()) {
      assertThat(incompatibility.orElseThrow()).contains(".changed");
      return;
    }
    assertThat(incompatibility).isEmpty();
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      if (!writer.release().canUse(codec, reader.release())) {
        continue;
      }
      assertValues(
          writer, reader, value -> writer.release().request(reader.release(), codec, value));
      assertValues(writer, reader, value -> writer.release().reply(reader.release(), codec, value));
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void requestIsRejectedOnlyIfItsValueWouldNotArrive(Case test) {
    if (test.change().callable()) {
      assertRejections(test.change(), test.before(), test.after());
      assertRejections(test.change(), test.after(), test.before());
    }
  }

  private static void assertRejections(TypeChange change, Side writer, Side reader) {
    for (int i = 0; i < writer.version().values().size(); i++) {
      Value value = writer.version().values().get(i);
      Object written = writer.release().samples().create(i, 1);
      List<Boolean> rejections = writer.release().rejections(reader.release(), written);
      String expected = value.expected();
      if (change.row().equals(TypeChange.RENAME)
          || (expected.equals(TypeChange.FAILS) && writer.version().type() != null)) {
        assertThat(rejections).as(value.expression()).containsOnly(true);
      } else if (!expected.equals("absent")) {
        assertThat(rejections).as(value.expression()).containsOnly(false);
      }
    }
  }

  private static void assertValues(Side writer, Side reader, UnaryOperator<Object> transfer) {
    for (int i = 0; i < writer.version().values().size(); i++) {
      Value value = writer.version().values().get(i);
      Object written = writer.release().samples().create(i, 1);
      if (value.expected().equals(TypeChange.FAILS)) {
        assertThatThrownBy(() -> transfer.apply(written), value.expression())
            .isInstanceOf(CodecException.class)
            .hasMessageContaining(reader.version().name());
      } else {
        assertThat(reader.release().samples().describe(transfer.apply(written)))
            .as(value.expression())
            .containsExactly(value.expected(), writer.release().samples().describe(written).get(1));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void expectedValuesAreThoseOfPekkosJacksonSerializer(Case test) throws IOException {
    assertAsJackson(test.before(), test.after());
    assertAsJackson(test.after(), test.before());
  }

  private static void assertAsJackson(Side writer, Side reader) throws IOException {
    for (int i = 0; i < writer.version().values().size(); i++) {
      Value value = writer.version().values().get(i);
      if (value.asJackson()) {
        byte[] bytes = jackson.writeValueAsBytes(writer.release().samples().create(i, 1));
        Object read = jackson.readValue(bytes, reader.release().root());
        assertThat(reader.release().samples().describe(read).get(0))
            .as(value.expression())
            .isEqualTo(value.expected());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("addedFields")
  void addedFieldSurvivesTheWritesOfARolledBackRelease(Case test) {
    Release earlier = test.before().release();
    Release later = test.after().release();
    StoredCodec codec = earlier.stored();
    for (int value = 0; value < test.after().version().values().size(); value++) {
      byte[] bytes = later.stored().encode(later.samples().create(value, 1));
      for (int counter = 2; counter <= 3; counter++) {
        Drift drift = Drift.allowingUnknownFields();
        var unused = codec.decode(bytes, drift);
        assertThat(drift.hasUnknownFields()).isTrue();
        byte[] updated = codec.encode(earlier.samples().create(0, counter));
        bytes = codec.keepUnknownFields(codec, bytes, updated).bytes();
      }

      assertThat(later.samples().describe(later.stored().decode(bytes)))
          .isEqualTo(later.samples().describe(later.samples().create(value, 3)));
    }
  }

  @ParameterizedTest
  @MethodSource("addedFields")
  void onlyTheAddedFieldIsReportedAsMissing(Case test) {
    Release earlier = test.before().release();
    Drift drift = new Drift();

    var unused =
        test.after()
            .release()
            .stored()
            .decode(earlier.stored().encode(earlier.samples().create(0, 1)), drift);

    assertThat(drift.missingFields()).containsExactly("Item.changed");
    assertThat(drift.hasUnknownFields()).isFalse();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void storedSchemaPassesExactlyIfEveryStoredValueArrives(Case test) throws IOException {
    Path file = folder.resolve("shop.stored");
    StoredSchema.of("shop", test.before().release().root()).writeTo(file);
    StoredSchema current = StoredSchema.of("shop", test.after().release().root());

    Throwable failure = catchThrowable(() -> current.assertCanRead(file));

    Version before = test.before().version();
    Version after = test.after().version();
    boolean dropsField =
        before.type() != null
            && (after.type() == null || !(after.name() + after.type()).contains(before.name()));
    boolean fails =
        before.values().stream()
            .anyMatch(each -> test.change().whenStored(each).equals(TypeChange.FAILS));
    assertThat(test.change().passesSchemaTest()).isEqualTo(!dropsField && !fails);
    if (test.change().passesSchemaTest()) {
      assertThat(failure).isNull();
    } else {
      assertThat(failure).isInstanceOf(AssertionError.class).hasMessageContaining("changed");
    }
  }

  @Test
  void manualListsEveryChangeWithTheResultOfStoredSchema() throws IOException {
    List<String> rows =
        Files.readAllLines(Path.of("../../docs/reference/type-changes.md")).stream()
            .filter(line -> line.startsWith("| ") && !line.startsWith("| Change |"))
            .map(line -> line.split(" ?\\| ?", -1))
            .filter(cells -> cells.length > 5)
            .filter(cells -> cells.length == 7)
            .map(cells -> cells[1] + ": " + cells[5].startsWith("Passes"))
            .toList();

    assertThat(rows)
        .hasSameElementsAs(
            cases.stream()
                .map(each -> each.change().row() + ": " + each.change().passesSchemaTest())
                .toList());
  }
}
