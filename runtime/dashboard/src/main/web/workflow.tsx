import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { FailedInstances } from "./failed-instances";
import { ago, count } from "./format";
import { Lanes } from "./lanes";
import { ON_DEMAND, useLive } from "./live";
import { Empty, LivePanel, Loaded, Panel, Table } from "./parts";
import { setQuery, useRoute } from "./route";
import type { WorkflowInstance, WorkflowInstances } from "./types";
import { Pager, pauseOffers, Status, useActions } from "./work";
import { useWorkflows, workflowLink, WorkflowTable } from "./workflows";

/** One workflow with its running instances and a lookup by ID. */
export function Workflow({ name }: { name: string }) {
  const { buttons, outcome } = useActions();
  return (
    <>
      <p class="trail">
        <a href="#/workflows">Workflows</a> <span aria-hidden="true">/</span>
      </p>
      <h1>{name}</h1>
      <Loaded live={useWorkflows()}>
        {({ workflows }) => {
          const workflow = workflows.find((each) => each.name === name);
          return workflow ? (
            <>
              <Panel title="Summary">
                <WorkflowTable workflows={[workflow]} />
                <div class="tools">{buttons(workflow.actions, pauseOffers(workflow.consumer))}</div>
                {outcome}
                <Lookup name={name} />
              </Panel>
              {/* The key reloads the lists if somebody else pauses or resumes the workflow. */}
              <Fragment key={workflow.paused}>
                {workflow.hasLanes && <Lanes owner={workflow.consumer} />}
                {(workflow.hasLanes || workflow.failed > 0) && <FailedInstances workflow={name} />}
                <Instances name={name} hasLanes={workflow.hasLanes} />
              </Fragment>
            </>
          ) : (
            <Empty title="Workflow not found" />
          );
        }}
      </Loaded>
    </>
  );
}

/** A form that opens an instance by its ID. It is the only way to reach a finished instance, because those are not listed. */
function Lookup({ name }: { name: string }) {
  const [id, setId] = useState("");
  return (
    <form class="tools lookup" onSubmit={(event) => (event.preventDefault(), (location.hash = workflowLink(name, id)))}>
      <input
        type="search"
        aria-label="Instance ID"
        placeholder="Instance ID"
        required
        autocapitalize="none"
        spellcheck={false}
        value={id}
        onInput={(event) => setId(event.currentTarget.value)}
      />
      <button>Show</button>
      <span class="note">Finished instances are not listed below.</span>
    </form>
  );
}

function Instances({ name, hasLanes }: { name: string; hasLanes: boolean }) {
  const { query } = useRoute();
  const { stuck = "", after = "" } = query;
  const path = `workflows/${encodeURIComponent(name)}?stuck=${!!stuck}&after=${encodeURIComponent(after)}`;
  const live = useLive<WorkflowInstances>(path, ON_DEMAND);
  const filter = (
    <label class="check">
      <input type="checkbox" checked={!!stuck} onChange={() => setQuery({ ...query, stuck: stuck ? "" : "true", after: "" })} />
      Only stuck instances
    </label>
  );
  return (
    <LivePanel title="Running instances" note={`${hasLanes ? "in all lanes, " : ""}ordered by ID`} tools={filter} live={live}>
      {({ instances, next }) => (
        <div class="instances">
          {instances.length === 0 ? (
            <Empty title={`No ${stuck ? "stuck" : "running"} instances${after || next ? " on this page" : ""}`} />
          ) : (
            <Table
              label="Running instances"
              rows={instances}
              id={(instance) => instance.id}
              tone={(instance) => (instance.status === "stuck" ? "bad" : undefined)}
              columns={[
                {
                  name: "Instance",
                  cell: ({ id }) => (
                    <a href={workflowLink(name, id)}>
                      <bdi>{id}</bdi>
                    </a>
                  ),
                },
                ...(hasLanes ? [{ name: "Lane", cell: ({ lane }: WorkflowInstance) => <bdi>{lane || "–"}</bdi> }] : []),
                { name: "Status", cell: (instance) => <Status of={instance} /> },
                { name: "Step", cell: ({ task }) => <bdi>{task || "–"}</bdi> },
                // The instance may have moved on since the list was loaded, so the time does not advance.
                { name: "Time in step", numeric: true, cell: ({ since }) => (since ? ago(since, live.at) : "–") },
                { name: "Attempts", numeric: true, cell: ({ attempts }) => (attempts > 0 ? count(attempts) : "–") },
                { name: "Error", cell: ({ error }) => error && <bdi>{error}</bdi> },
              ]}
            />
          )}
          <Pager next={next} />
        </div>
      )}
    </LivePanel>
  );
}
