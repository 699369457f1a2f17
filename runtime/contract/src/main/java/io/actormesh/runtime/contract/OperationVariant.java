package io.actormesh.runtime.contract;

import org.jetbrains.annotations.ApiStatus;

/**
 * A message whose class belongs to several operations, which carry one of its components as
 * different types.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface OperationVariant {

  /** Returns the name of the operation to which this message belongs. */
  String operationName();
}
