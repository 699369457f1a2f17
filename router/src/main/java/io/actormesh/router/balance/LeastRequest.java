package io.actormesh.router.balance;

/**
 * A least-request balancer, which samples a few endpoints and prefers the lowest score {@code
 * outstandingCalls / weight + utilization}. The outstanding calls include both this node's calls in
 * flight and the calls from other nodes, according to the endpoint's latest load report.
 */
public final class LeastRequest implements Balancer {

  /** The name of this balancer in the configuration. */
  public static final String NAME = "least-request";

  private final int choices;

  /**
   * Creates a balancer.
   *
   * @param choices the number of endpoints to compare for each pick, at least 2
   */
  public LeastRequest(int choices) {
    this.choices = choices;
  }

  @Override
  public String scoreDescription() {
    return "outstanding calls / weight + utilization";
  }

  @Override
  public Picker newPicker(CandidateEndpoints candidates) {
    return new PowerOfChoicesPicker(candidates, choices, candidates::load);
  }
}
