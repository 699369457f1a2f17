import { Incomplete } from "./consumers";
import { count, plural } from "./format";
import { useLive } from "./live";
import { Empty, Loaded, Panel, State, Table } from "./parts";
import type { Workflow, Workflows as WorkflowsPage } from "./types";

/** Polls the list of workflows. Each request queries the database, so the interval is longer than that of other pages. */
export function useWorkflows() {
  return useLive<WorkflowsPage>("workflows", 3000);
}

/** Returns the link to a workflow, or to one of its instances. */
export function workflowLink(...nameAndId: string[]): string {
  return `#/workflows/${nameAndId.map(encodeURIComponent).join("/")}`;
}

/** The workflows of the mesh with their numbers of unfinished instances. */
export function Workflows() {
  const live = useWorkflows();
  return (
    <>
      <h1>Workflows</h1>
      <Loaded live={live}>
        {({ workflows, missing }) => (
          <>
            <Incomplete missing={missing} />
            <Panel title="Unfinished instances" note={"refreshed every 3\u00a0s"}>
              {workflows.length > 0 ? (
                <WorkflowTable workflows={workflows} />
              ) : (
                <Empty title="No workflows found">A workflow appears here as soon as a node has hosted it.</Empty>
              )}
            </Panel>
          </>
        )}
      </Loaded>
    </>
  );
}

export function WorkflowTable({ workflows }: { workflows: Workflow[] }) {
  return (
    <Table
      label="Workflows"
      rows={workflows}
      id={(workflow) => workflow.name}
      columns={[
        { name: "Workflow", cell: ({ name }) => <a href={workflowLink(name)}>{name}</a> },
        { name: "State", cell: (workflow) => <WorkflowState workflow={workflow} /> },
        { name: "Running", numeric: true, cell: ({ running }) => count(running) },
        { name: "Failing", numeric: true, cell: ({ failing }) => count(failing) },
        { name: "Stuck", numeric: true, cell: ({ stuck }) => <span class={stuck > 0 ? "fails" : undefined}>{count(stuck)}</span> },
        { name: "Failed", numeric: true, cell: ({ failed }) => count(failed) },
      ]}
    />
  );
}

function WorkflowState({ workflow }: { workflow: Workflow }) {
  if (workflow.runningOn.length === 0) {
    return <State tone="bad">not running</State>;
  }
  if (workflow.paused) {
    return <State tone="warn">paused</State>;
  }
  if (workflow.stuck > 0) {
    return <State tone="bad">stuck</State>;
  }
  return workflow.failing > 0 ? (
    <State tone="warn">failing</State>
  ) : (
    <State tone="good">running on {plural(workflow.runningOn.length, "node")}</State>
  );
}
