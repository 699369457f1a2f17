package io.actormesh.benchmarks.breadth;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.benchmarks.calls.Echo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The payload of most rows, whose size is its number of parcels. A parcel has 100 bytes of JSON.
 */
public record Shipment(String carrier, List<Parcel> parcels) implements Echo.Wire {

  /** The peers' mapper. */
  static final ObjectMapper JSON = new ObjectMapper();

  public record Parcel(String barcode, String city, int grams, boolean fragile, List<Integer> cm) {}

  static Shipment of(int parcels) {
    return new Shipment(
        "Nordfracht", IntStream.range(0, parcels).mapToObj(Shipment::parcel).toList());
  }

  private static Parcel parcel(int i) {
    String city = List.of("Tromsø", "Ljubljana", "Aix-en-Provence").get(i % 3);
    return new Parcel("JJD" + (390_007_000L + i), city, 250 + i, i % 4 == 0, List.of(40, 30, i));
  }

  static byte[] encode(Object value) {
    try {
      return JSON.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Shipment decode(byte[] json) {
    try {
      return JSON.readValue(json, Shipment.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
