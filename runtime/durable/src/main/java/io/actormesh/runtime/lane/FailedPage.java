package io.actormesh.runtime.lane;

import java.util.List;
import java.util.Optional;

/**
 * A page of failed instances, in the order of their failures. It can be shorter than the limit if
 * the errors are long.
 *
 * @param next the cursor of the next page, or empty on the last page
 */
public record FailedPage(List<FailedInstance> instances, Optional<String> next) {
  public FailedPage {
    instances = List.copyOf(instances);
  }
}
