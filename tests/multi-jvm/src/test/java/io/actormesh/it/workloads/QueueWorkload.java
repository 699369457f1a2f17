package io.actormesh.it.workloads;

import static io.actormesh.it.workloads.Receiver.FAILING;
import static io.actormesh.it.workloads.Receiver.FLOODED;
import static io.actormesh.it.workloads.Receiver.HANGING;
import static io.actormesh.it.workloads.Receiver.QUIET;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.it.workloads.Receiver.Request;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A queue whose lanes must keep their jobs and limits. One lane always has more jobs than its rate
 * allows, one hangs, one fails, and a quiet one must be served meanwhile.
 */
public final class QueueWorkload extends Workload {

  private static final List<String> LANES = List.of(FLOODED, HANGING, FAILING, QUIET);
  private static final int RATE = 2;
  private static final int FLOODED_CONCURRENCY = 2;

  /** The backlog of the flooded lane, which exceeds the jobs that may start in ten seconds. */
  private static final int FLOOD = 15 * RATE;

  private static final int FAILING_JOBS = 10;

  public record Job(String path) {}

  public static final class Services implements Application {
    static final int CONCURRENCY = 4;

    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      Workflow<Job> jobs =
          Workflow.builder("jobs", Job.class)
              .lanes(LaneLimits.concurrency(CONCURRENCY))
              .stepTimeout(Duration.ofSeconds(10))
              .step("post", Services::post)
              .retries(Duration.ofSeconds(1), Duration.ofSeconds(2))
              .build();
      node.host(jobs).expose(jobs).exposeLanes(jobs);
    }

    private static CompletionStage<?> post(Job job, StepContext run) {
      String pid = Long.toString(ProcessHandle.current().pid());
      String now = Long.toString(System.currentTimeMillis());
      return run.external("receiver")
          .send(
              "/" + job.path(),
              request ->
                  request
                      .headers(Partner.PID, pid, Receiver.STARTED, now)
                      .POST(BodyPublishers.ofString(run.id())));
    }
  }

  private final Receiver receiver = new Receiver();
  private final Queue<String> started = new ConcurrentLinkedQueue<>();
  private long repairMillis = Long.MAX_VALUE;

  public QueueWorkload(Run run) throws IOException {
    super(run);
  }

  @Override
  protected String settings() {
    return "actormesh.external.receiver.endpoints = [{ address = \"" + receiver.address() + "\" }]";
  }

  @Override
  protected void start() throws Exception {
    Map<String, Object> rate = Map.of("permits", RATE, "period", "PT1S", "burst", 1);
    Map<String, Object> limits = Map.of("concurrency", FLOODED_CONCURRENCY, "rate", rate);
    run.client().sendUntilOk("PUT", path(FLOODED) + "/limits", "", limits);
    addClient(
        Duration.ofSeconds(2),
        random -> {
          startJobs(QUIET, 1);
          startJobs(FAILING, FAILING_JOBS - jobs(FAILING).size());
          startJobs(FLOODED, FLOOD - unattempted(FLOODED));
          startJobs(HANGING, Services.CONCURRENCY - unattempted(HANGING));
        });
  }

  private void startJobs(String lane, long count) throws Exception {
    for (int i = 0; i < count; i++) {
      String job = lane + "-" + started.size();
      run.client().sendUntilOk("PUT", "/jobs/" + job + "?lane=" + lane, "", new Job(lane));
      started.add(job);
    }
  }

  private List<String> jobs(String lane) {
    return started.stream().filter(job -> job.startsWith(lane)).toList();
  }

  private long unattempted(String lane) {
    return jobs(lane).size()
        - receiver.requests(lane).stream().map(Request::job).distinct().count();
  }

  private static String path(String lane) {
    return "/jobs/-/lanes/" + lane;
  }

  @Override
  protected void awaitProgress() throws Exception {
    List<String> earlier = jobs(QUIET);
    super.awaitProgress();
    await("a new job of the quiet lane", () -> !earlier.containsAll(receiver.accepted(QUIET)));
  }

  @Override
  protected void finish() throws Exception {
    await(
        "the end of the failing jobs' schedules",
        () ->
            run.client().sendUntilOk("GET", path(FAILING), "", "").json().path("failed").asInt()
                == FAILING_JOBS);
    repairMillis = System.currentTimeMillis();
    receiver.repair();
    run.client().sendUntilOk("DELETE", path(FLOODED) + "/limits", "", "");
    for (String lane : LANES) {
      await(
          "all jobs of the lane " + lane,
          () -> {
            run.client().sendUntilOk("POST", path(lane) + "/failed/retry", "", "");
            return receiver.accepted(lane).containsAll(jobs(lane));
          });
    }
  }

  @Override
  protected void verify(Verdicts verdicts) {
    verdicts.verify(
        "A queue runs each job with one idempotency key",
        () -> violations(List.copyOf(started), receiver.requests()));
    // Each attempt in flight can start after the period in which it was claimed.
    verdicts.check(
        "A lane keeps its rate",
        () ->
            assertThat(busiestPeriod(limited(FLOODED), Duration.ofSeconds(10)))
                .hasSizeBetween(1, 10 * RATE + 1 + FLOODED_CONCURRENCY));
    verdicts.check(
        "A lane keeps its concurrency limit",
        () -> {
          // A hanging attempt holds its slot until the deadline of 5 s.
          assertThat(busiestPeriod(limited(HANGING), Duration.ofSeconds(2)))
              .hasSizeBetween(1, Services.CONCURRENCY);
          assertThat(LANES).allMatch(lane -> receiver.maxInFlight(lane) <= Services.CONCURRENCY);
        });
  }

  /**
   * Returns a lane's requests before the repair, in order. A node that resumes after its removal
   * may send the attempts that it had claimed, which do not count.
   */
  private List<Request> limited(String lane) {
    return receiver.requests(lane).stream()
        .filter(it -> it.millis() < Math.min(repairMillis, run.deployment().lostMillis(it.pid())))
        .sorted(Comparator.comparingLong(Request::millis))
        .toList();
  }

  static List<String> violations(List<String> jobs, List<Request> requests) {
    Map<String, List<Request>> byJob = requests.stream().collect(groupingBy(Request::job));
    List<String> violations = new ArrayList<>();
    if (jobs.isEmpty()) {
      violations.add("No job was started");
    }
    for (String job : jobs) {
      List<Request> attempts = byJob.getOrDefault(job, List.of());
      if (attempts.stream().noneMatch(Request::accepted)) {
        violations.add(job + " never succeeded");
      } else if (attempts.stream().map(Request::key).distinct().count() > 1) {
        violations.add(job + " has several keys");
      }
    }
    return violations;
  }

  /** Returns the longest run of requests that have started within a period of the given length. */
  static List<Request> busiestPeriod(List<Request> requests, Duration period) {
    List<Request> busiest = List.of();
    for (int first = 0, last = 0; last < requests.size(); last++) {
      while (requests.get(last).millis() - requests.get(first).millis() > period.toMillis()) {
        first++;
      }
      if (last - first + 1 > busiest.size()) {
        busiest = requests.subList(first, last + 1);
      }
    }
    return busiest;
  }

  @Override
  public void close() {
    receiver.close();
  }
}
