package io.actormesh.router.simulation;

import io.actormesh.router.CallerLocality;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.balance.TestEndpoints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A virtual-time simulation of the servers of one service and the nodes that call them. It runs the
 * production balancers under loads whose ideal distribution is known. Each caller has a separate
 * endpoint list, picker and load statistics.
 */
public final class VirtualMesh {

  /** A factory for a picker that exists only in the simulation. */
  interface PickerFactory {
    Picker create(SeededTime time, List<VirtualServer> servers, List<Endpoint> endpoints);
  }

  private static final int SLOTS = 4;

  private final SeededTime time;
  private final Latencies latencies = new Latencies();
  private final BalanceSettings settings;
  private final List<VirtualServer> servers;
  private final List<Integer> weights;
  private final List<String> zones;
  private final List<VirtualCaller> callers = new ArrayList<>();
  private @Nullable PickerFactory pickerFactory;
  private int joining = -1;
  private long joiningNanos;

  /**
   * Creates a mesh with one server for each of the given weights. A server processes 4 concurrent
   * calls per unit of weight.
   */
  public VirtualMesh(BalanceSettings settings, Integer... weights) {
    this(settings, List.of(weights), Collections.nCopies(weights.length, ""));
  }

  private VirtualMesh(BalanceSettings settings, List<Integer> weights, List<String> zones) {
    this(settings, 42, weights, zones, weights.stream().map(weight -> weight * SLOTS).toList());
  }

  private VirtualMesh(
      BalanceSettings settings,
      long seed,
      List<Integer> weights,
      List<String> zones,
      List<Integer> slots) {
    this.time = new SeededTime(seed);
    this.settings = settings;
    this.weights = weights;
    this.zones = zones;
    this.servers = slots.stream().map(count -> new VirtualServer(time, count)).toList();
  }

  /**
   * Creates a mesh with one server for each of the given slot counts. All servers have weight 1, so
   * the callers do not know their capacities.
   */
  public static VirtualMesh withSlots(BalanceSettings settings, long seed, List<Integer> slots) {
    int size = slots.size();
    return new VirtualMesh(
        settings, seed, Collections.nCopies(size, 1), Collections.nCopies(size, ""), slots);
  }

  /** Creates a mesh with one server of weight 1 for each of the given zone names. */
  public static VirtualMesh inZones(BalanceSettings settings, String... zones) {
    return new VirtualMesh(settings, Collections.nCopies(zones.length, 1), List.of(zones));
  }

  /** Replaces the production picker in the callers that are added afterward. */
  VirtualMesh withPicker(PickerFactory factory) {
    pickerFactory = factory;
    return this;
  }

  /** Changes the total rate of the callers, which must all be open-loop callers. */
  void setOpenLoopRate(double perSecond) {
    callers.forEach(caller -> caller.setRate(perSecond / callers.size()));
  }

  public SeededTime time() {
    return time;
  }

  public VirtualServer server(int number) {
    return servers.get(number);
  }

  public Latencies latencies() {
    return latencies;
  }

  /**
   * Adds open-loop callers that together send {@code perSecond} calls per second, regardless of
   * replies.
   */
  public VirtualMesh addOpenLoopCallers(int callers, double perSecond) {
    for (int i = 0; i < callers; i++) {
      addCaller(CallerLocality.UNKNOWN).startOpenLoop(perSecond / callers);
    }
    return this;
  }

  /**
   * Adds an open-loop caller for each of the given zone names. Each caller sends {@code
   * perSecondEach} calls per second.
   */
  public VirtualMesh addOpenLoopCallersInZones(List<String> callerZones, double perSecondEach) {
    Map<String, Integer> peers = new HashMap<>();
    callerZones.forEach(zone -> peers.merge(zone, 1, Integer::sum));
    callerZones.forEach(
        zone -> addCaller(new CallerLocality(zone, Map.of(), peers)).startOpenLoop(perSecondEach));
    return this;
  }

  /** Returns the percentage of all attempts so far that left the caller's zone. */
  public double crossZonePercent() {
    double all = callers.stream().mapToLong(VirtualCaller::attempts).sum();
    return 100 * callers.stream().mapToLong(VirtualCaller::crossZoneAttempts).sum() / all;
  }

  /** Adds closed-loop callers that each keep {@code outstanding} calls in flight. */
  public VirtualMesh addClosedLoopCallers(int callers, int outstanding) {
    for (int i = 0; i < callers; i++) {
      addCaller(CallerLocality.UNKNOWN).startClosedLoop(outstanding);
    }
    return this;
  }

  /**
   * Makes a server unavailable until {@code atNanos} and returns that server. Only callers that are
   * added afterward are affected.
   */
  public VirtualServer joinAt(int number, long atNanos) {
    joining = number;
    joiningNanos = atNanos;
    return servers.get(number);
  }

  /**
   * Runs the simulation for {@code nanos} and returns each server's percentage of the attempts
   * during that time.
   */
  public double[] measureShares(long nanos) {
    servers.forEach(VirtualServer::resetCounts);
    latencies.reset();
    time.runUntil(time.nowNanos() + nanos);
    double total = servers.stream().mapToLong(VirtualServer::attempts).sum();
    return servers.stream().mapToDouble(server -> 100 * server.attempts() / total).toArray();
  }

  /** Resolves an endpoint group by name. The simulation supports only zone groups. */
  private static Optional<Predicate<Endpoint>> group(String name) {
    return Optional.of(endpoint -> name.equals("zone:" + endpoint.info().zone()));
  }

  /** Adds a caller in the JVM of a server. */
  VirtualCaller addCallerOn(int server) {
    return addCaller(CallerLocality.UNKNOWN, server);
  }

  /** Returns the percentage of all attempts so far that stayed in their JVM. */
  double localPercent() {
    double all = callers.stream().mapToLong(VirtualCaller::attempts).sum();
    return 100 * callers.stream().mapToLong(VirtualCaller::localAttempts).sum() / all;
  }

  VirtualCaller addCaller(CallerLocality locality) {
    return addCaller(locality, -1);
  }

  private VirtualCaller addCaller(CallerLocality locality, int server) {
    List<Endpoint> endpoints =
        IntStream.range(0, servers.size())
            .mapToObj(
                number -> TestEndpoints.endpoint(number, zones.get(number), weights.get(number)))
            .map(
                each ->
                    each.id().instance() == server
                        ? TestEndpoints.local(each, servers.get(server))
                        : each)
            .toList();
    if (joining >= 0) {
      Endpoint late = endpoints.get(joining);
      late.trackRecord().readySince(joiningNanos);
      late.health().mark(Contact.LOST);
      time.after(joiningNanos - time.nowNanos(), () -> late.health().mark(Contact.REACHED));
    }
    Balancers balancers = new Balancers(time.random().split());
    VirtualCaller caller =
        new VirtualCaller(
            time,
            servers,
            new EndpointSet(1, endpoints, locality),
            balancers.create(settings, VirtualMesh::group),
            latencies);
    if (pickerFactory != null) {
      caller.setPicker(pickerFactory.create(time, servers, endpoints));
    }
    callers.add(caller);
    return caller;
  }
}
