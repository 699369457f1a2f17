import type { Reviver } from "./api";
import { ON_DEMAND, useLive } from "./live";
import { Loaded, Panel } from "./parts";
import type { WorkflowInstanceDetails } from "./types";
import { Status, useActions } from "./work";
import { StepTimeline } from "./workflow-timeline";
import { workflowLink } from "./workflows";

/** Keeps the source text of each number that JavaScript would print differently, such as a 64-bit ID or an amount in the state. */
const keepDigits: Reviver = (_key, value, context) =>
  typeof value === "number" && context?.source && context.source !== String(value)
    ? (JSON as JSON & { rawJSON(text: string): unknown }).rawJSON(context.source)
    : value;

/** One instance of a workflow with its timeline, its state and the operator's actions. */
export function WorkflowInstance({ name, id }: { name: string; id: string }) {
  const pathOf = (action: string) => `workflows/${encodeURIComponent(name)}/${action}?id=${encodeURIComponent(id)}`;
  const live = useLive<WorkflowInstanceDetails>(pathOf("instance"), ON_DEMAND, keepDigits);
  return (
    <>
      <p class="trail">
        <a href="#/workflows">Workflows</a> <span aria-hidden="true">/</span> <a href={workflowLink(name)}>{name}</a>{" "}
        <span aria-hidden="true">/</span>
      </p>
      <div class="heading">
        <h1>
          <bdi>{id}</bdi>
        </h1>
        {live.data && <Status of={live.data} />}
        {live.data?.lane && (
          <span class="note">
            in lane <bdi>{live.data.lane}</bdi>
          </span>
        )}
      </div>
      <Loaded live={live}>
        {(instance) => (
          <div class="columns">
            <Panel title="Timeline">
              <StepTimeline instance={instance} now={live.at} />
              <Actions instance={instance} pathOf={pathOf} />
            </Panel>
            <Panel title="State">
              <pre class="instance-state">{JSON.stringify(instance.state, null, 2)}</pre>
            </Panel>
          </div>
        )}
      </Loaded>
    </>
  );
}

function Actions({ instance: { id, task, actions }, pathOf }: { instance: WorkflowInstanceDetails; pathOf: (action: string) => string }) {
  const { buttons, outcome } = useActions();
  const atTask = (action: string) => `${pathOf(action)}&step=${encodeURIComponent(task)}`;
  const resolve = (result: string, text: string) => ({
    label: `Resolve as ${result}`,
    path: `${atTask("resolve")}&outcome=${result}`,
    done: `Resolved ${task} as ${result}.`,
    confirm: { title: `Resolve ${task} as ${result}?`, text, withReason: true },
  });
  const offered = buttons(actions, {
    retry: { label: "Retry", path: atTask("retry"), done: `Retrying ${task}. Refresh to see the outcome.` },
    "resolve-succeeded": resolve("succeeded", "Confirm only if the step has taken effect. The instance continues without a retry."),
    "resolve-rejected": resolve("rejected", "Confirm only if the step has had no effect. Only the earlier steps are compensated."),
    cancel: {
      label: "Cancel instance",
      path: atTask("cancel"),
      done: "The cancellation is stored.",
      confirm: {
        title: `Cancel ${id} at ${task}?`,
        text: "The successful steps are compensated in reverse order. A wait ends immediately, but a running step first needs its outcome.",
        withReason: true,
      },
    },
  });
  return (
    <>
      {offered.length > 0 && <div class="tools actions">{offered}</div>}
      {outcome}
    </>
  );
}
