package io.actormesh.it.queues;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The main class of a node that posts jobs to the receiver at the address in its argument. */
public final class JobNode {
  static final String JOBS = "jobs";
  static final int CONCURRENCY = 4;

  public record Job(String path) {}

  private JobNode() {}

  public static void main(String[] args) {
    Workflow<Job> jobs =
        Workflow.builder(JOBS, Job.class)
            .lanes(LaneLimits.concurrency(CONCURRENCY))
            .stepTimeout(Duration.ofSeconds(10))
            .step("post", JobNode::post)
            .retries(Duration.ofSeconds(1), Duration.ofSeconds(2))
            .build();
    String receiver = "actormesh.external.receiver.endpoints = [{ address = \"" + args[0] + "\" }]";
    MeshNode.builder()
        .config(ConfigFactory.parseString(receiver))
        .host(jobs)
        .expose(jobs)
        .exposeLanes(jobs)
        .start();
  }

  private static CompletionStage<?> post(Job job, StepContext run) {
    return run.external("receiver")
        .send("/" + job.path(), request -> request.POST(BodyPublishers.ofString(run.id())));
  }
}
