package io.actormesh.runtime.memory;

/**
 * A snapshot of one memory budget.
 *
 * @param budget the name of the budget in metrics and error messages
 * @param limit the size of the budget in bytes
 * @param used the bytes in use
 * @param peak the highest value of {@code used} since the node started
 * @param exceeded the number of rejections and evictions since the node started
 */
public record MemoryUsage(String budget, long limit, long used, long peak, long exceeded) {}
