package io.actormesh.runtime.contract;

import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A lookup table from the exact class of a message to its operation. It is consulted once per call,
 * so it is implemented as an open-addressing identity hash table that is at most half full and is
 * read without locks.
 */
final class OperationTable<C> {
  private final String service;
  private final @Nullable Class<?>[] classes;
  private final List<@Nullable Operation<C>> operations;
  private final int mask;

  OperationTable(String service, List<Operation<C>> all) {
    this.service = service;
    int count = all.stream().mapToInt(operation -> operation.message().valueClasses().size()).sum();
    int size = Integer.highestOneBit(Math.max(1, count * 2 - 1)) * 2;
    this.mask = size - 1;
    this.classes = new @Nullable Class<?>[size];
    @Nullable Operation<C>[] slots = newSlots(size);
    for (Operation<C> operation : all) {
      for (Class<?> type : operation.message().valueClasses()) {
        int slot = findFreeSlot(type);
        classes[slot] = type;
        slots[slot] = operation;
      }
    }
    this.operations = java.util.Arrays.asList(slots);
  }

  Operation<C> get(Object message) {
    Class<?> type = message.getClass();
    for (int slot = type.hashCode() & mask; ; slot = (slot + 1) & mask) {
      @Nullable Class<?> candidate = classes[slot];
      if (candidate == type) {
        return operationAt(slot);
      }
      if (candidate == null) {
        throw unknownMessageType(type);
      }
    }
  }

  private Operation<C> operationAt(int slot) {
    return java.util.Objects.requireNonNull(operations.get(slot));
  }

  private int findFreeSlot(Class<?> type) {
    int slot = type.hashCode() & mask;
    while (classes[slot] != null) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  @SuppressWarnings({"unchecked", "rawtypes"}) // Java cannot create generic arrays directly.
  private static <C> @Nullable Operation<C>[] newSlots(int size) {
    return new Operation[size];
  }

  private IllegalArgumentException unknownMessageType(Class<?> type) {
    String operationNames =
        operations.stream()
            .filter(java.util.Objects::nonNull)
            .map(String::valueOf)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", "));
    return new IllegalArgumentException(
        "message: "
            + type.getName()
            + " (expected: an operation of service '"
            + service
            + "': "
            + operationNames
            + "). If it is declared outside the protocol's top-level class, list it with"
            + " including(...) on the contract builder");
  }
}
