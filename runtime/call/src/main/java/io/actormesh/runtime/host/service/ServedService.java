package io.actormesh.runtime.host.service;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.codec.wire.IncomingValues;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.host.instance.HostedServiceStatus.InstanceStatus;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.host.instance.InstanceChange;
import io.actormesh.runtime.host.instance.LocalRoundTrips;
import io.actormesh.runtime.host.instance.OperationBinding;
import io.actormesh.runtime.host.instance.ServiceContext;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.OperationKey;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.telemetry.ServedLimitsSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A hosted service with its contract and instances. This class is thread-safe. */
public final class ServedService<C> {

  private final ServiceContract<C> contract;
  private final ServiceContext context;
  private final ExecutionModel execution;
  private final List<Instance<C>> instances;
  private final Map<String, OperationBinding<C>> bindings = new ConcurrentHashMap<>();
  private final AtomicInteger roundRobinIndex = new AtomicInteger();

  public ServedService(ServiceContract<C> contract, ServiceContext context, int size) {
    this.contract = contract;
    this.context = context;
    this.execution = context.policy().execution();
    List<Instance<C>> created = new ArrayList<>(size);
    for (int id = 0; id < size; id++) {
      created.add(new Instance<>(id, context));
    }
    this.instances = List.copyOf(created);
  }

  public ServiceContext context() {
    return context;
  }

  public List<Instance<C>> instances() {
    return instances;
  }

  /**
   * Checks the caller's definition of an operation against the local contract and returns the
   * resulting route.
   */
  public OperationRoute route(OperationKey key) {
    Operation<C> operation = contract.operation(key.operation()).orElse(null);
    if (operation == null) {
      String detail = context.name() + " has no operation " + key.operation() + " on this node";
      return rejectingRoute(RefusalReason.UNKNOWN_OPERATION, detail);
    }
    if (operation.oneWay() != key.oneWay()) {
      String kind =
          operation.oneWay()
              ? "is one-way on this node, but the caller expects a reply"
              : "sends a reply on this node, but the caller treats it as one-way";
      return rejectingRoute(
          RefusalReason.INCOMPATIBLE, context.name() + "/" + operation.name() + " " + kind);
    }
    if (!Codecs.suitsSchemas(key.codec(), operation.schema(), key.schema())) {
      String detail = "the codec " + key.codec() + " requires equal schemas of " + operation.name();
      return rejectingRoute(RefusalReason.INCOMPATIBLE, detail);
    }
    Optional<String> incompatibility =
        SchemaCompatibility.findIncompatibility(operation.schema(), key.schema());
    return incompatibility.isPresent()
        ? rejectingRoute(
            RefusalReason.INCOMPATIBLE, incompatibility.get() + " (the other node is the caller)")
        : bind(operation, key);
  }

  private OperationRoute bind(Operation<C> operation, OperationKey caller) {
    String codecName = caller.codec();
    Optional<PayloadCodec> codec = context.host().codecs().apply(codecName);
    if (codec.isEmpty()) {
      return rejectingRoute(
          RefusalReason.INCOMPATIBLE, "this node has no codec named " + codecName);
    }
    try {
      IncomingValues values = IncomingValues.of(caller.schema(), operation.schema(), codecName);
      String key = (values == null ? operation.name() : caller.schema()) + ' ' + codecName;
      OperationBinding<C> binding =
          bindings.computeIfAbsent(
              key,
              unused -> {
                OperationCodec<C> bound = codec.get().of(operation);
                return new OperationBinding<>(
                    operation,
                    bound,
                    context.host().overloadPropagation().of(context.name(), operation.name()),
                    context.host().access().of(context.name(), operation.name()),
                    LocalRoundTrips.of(context, operation, bound),
                    values);
              });
      return new OperationRoute.Served<>(this, binding);
    } catch (CodecException e) {
      return rejectingRoute(RefusalReason.INCOMPATIBLE, String.valueOf(e.getMessage()));
    }
  }

  private OperationRoute rejectingRoute(RefusalReason reason, String detail) {
    return new OperationRoute.Rejected(Refusal.of(reason, detail), context.host().observer());
  }

  void dispatch(InboundCall call, OperationBinding<C> operation) {
    Refusal denied = operation.access().refusal(context.policy().access(), call);
    if (denied != null) {
      reject(call, denied);
      return;
    }
    Refusal unknown = operation.refuseUnknownValue(call);
    if (unknown != null) {
      reject(call, unknown);
      return;
    }
    int instanceId = call.instance();
    Instance<C> instance =
        instanceId == OutboundCall.ANY_INSTANCE ? pickInstance() : byId(instanceId);
    if (instance != null) {
      instance.admit(call, operation);
      return;
    }
    Refusal refusal =
        context.draining()
            ? RefusalMessages.draining(context.name())
            : RefusalMessages.instanceUnavailable(
                context.name(), Math.max(instanceId, OutboundCall.ANY_INSTANCE));
    reject(call, refusal);
  }

  private void reject(InboundCall call, Refusal refusal) {
    context.host().observer().onRejected(context.name(), refusal.reason());
    RefusalMessages.reject(call, refusal, LoadReport.NONE);
  }

  public @Nullable Instance<C> byId(int id) {
    return id >= 0 && id < instances.size() ? instances.get(id) : null;
  }

  /**
   * Takes the next two ready instances in round-robin order and returns the one with fewer calls,
   * or returns null if no instance is ready.
   */
  private @Nullable Instance<C> pickInstance() {
    int size = instances.size();
    int start = size == 1 ? 0 : roundRobinIndex.getAndIncrement();
    Instance<C> first = null;
    for (int i = 0; i < size; i++) {
      Instance<C> candidate = instances.get(Math.floorMod(start + i, size));
      if (candidate.isReady()) {
        if (first != null) {
          return candidate.backlog().calls() < first.backlog().calls() ? candidate : first;
        }
        first = candidate;
      }
    }
    return first;
  }

  /** Fails the calls whose deadline has passed, and returns whether any calls remain. */
  public boolean sweep(long now) {
    boolean callsRemain = false;
    for (Instance<C> instance : instances) {
      instance.lifecycle().checkReplacement(now);
      callsRemain |= instance.scheduler().sweep(now);
      callsRemain |= instance.order().sweep(now);
    }
    return callsRemain;
  }

  /** Rejects the queued calls, and all new calls until the service is resumed. */
  public void suspend(Refusal refusal) {
    context.suspend(refusal);
    instances.forEach(instance -> instance.rejectQueued(refusal));
  }

  /**
   * Starts draining: rejects new and queued calls. Started calls and accepted one-way calls are not
   * affected.
   */
  public void drain() {
    context.drain();
    for (Instance<C> instance : instances) {
      instance.rejectQueued(RefusalMessages.draining(context.name()));
      if (instance.isReady()) {
        context.publishChange(instance.id(), InstanceChange.State.DRAINING);
      }
    }
  }

  public int openStreams() {
    return instances.stream().mapToInt(instance -> instance.streams().openCount()).sum();
  }

  public void terminateStreams() {
    instances.forEach(instance -> instance.streams().terminate());
  }

  /**
   * Returns whether the service has no queued calls, no open streams, and no running calls other
   * than overdue calls.
   */
  public boolean isIdle() {
    return instances.stream().allMatch(Instance::isIdle);
  }

  /**
   * Fails the remaining calls after all actors have stopped, and returns the number of accepted
   * one-way calls that were lost.
   */
  public int onStopped() {
    Refusal refusal =
        Refusal.of(RefusalReason.STOPPED, "the instance was stopped before it replied");
    return instances.stream().mapToInt(instance -> instance.lifecycle().onStopped(refusal)).sum();
  }

  public ServedLimitsSnapshot limitStats() {
    return new ServedLimitsSnapshot(
        context.name(), context.limits().stats(context.policy().throttle()));
  }

  public HostedServiceStatus status() {
    List<InstanceStatus> statuses = instances.stream().map(Instance::status).toList();

    return new HostedServiceStatus(
        context.name(), context.schema(), execution, context.draining(), statuses);
  }
}
