import { count, moment } from "./format";
import { ON_DEMAND, useLive } from "./live";
import { Empty, LivePanel, Table } from "./parts";
import { useRoute } from "./route";
import type { FailedInstances as FailedPage } from "./types";
import { Pager, useActions } from "./work";
import { workflowLink } from "./workflows";

/** A page of a workflow's dead letters, in all lanes or in the lane that the URL selects. */
export function FailedInstances({ workflow }: { workflow: string }) {
  const { lane = "", failedAfter = "" } = useRoute().query;
  const base = `workflows/${encodeURIComponent(workflow)}`;
  const filter = lane && `lane=${encodeURIComponent(lane)}`;
  const live = useLive<FailedPage>(`${base}/failed?limit=20&after=${encodeURIComponent(failedAfter)}${filter && `&${filter}`}`, ON_DEMAND);
  const { buttons, outcome } = useActions();
  const scope = lane ? `lane ${lane}` : "all lanes";
  const retryAll = (revision: string) => ({
    label: "Retry all",
    path: `${base}/failed/retry?${filter || "all=true"}&revision=${revision}`,
    done: `Retrying the failed instances of ${scope} in the background.`,
    confirm: {
      title: `Retry the failed instances of ${scope}?`,
      text: "Each listed instance restarts its retry schedule, including those on other pages. The limits and pause of its lane apply.",
    },
  });
  const retry = ({ id, failedAt }: FailedPage["instances"][number]) => ({
    label: "Retry",
    name: `Retry ${id}`,
    path: `${base}/retry?${new URLSearchParams({ id, failedAt })}`,
    done: `Retrying ${id}.`,
  });
  return (
    <LivePanel title="Failed instances" note={`in ${scope}, oldest first`} live={live}>
      {({ instances, next, revision, actions }) => (
        <>
          <div class="tools">{buttons(actions, { retry: retryAll(revision) })}</div>
          {outcome}
          <div class="instances">
            {instances.length === 0 ? (
              <Empty title={`No failed instances${failedAfter ? " on this page" : ""}`} />
            ) : (
              <Table
                label="Failed instances"
                rows={instances}
                id={(instance) => instance.id}
                columns={[
                  {
                    name: "Instance",
                    cell: ({ id }) => (
                      <a href={workflowLink(workflow, id)}>
                        <bdi>{id}</bdi>
                      </a>
                    ),
                  },
                  { name: "Lane", cell: (instance) => <bdi>{instance.lane}</bdi> },
                  { name: "Step", cell: ({ step }) => <bdi>{step}</bdi> },
                  { name: "Failed at", cell: ({ failedAt }) => moment(failedAt) },
                  { name: "Attempts", numeric: true, cell: ({ attempts }) => count(attempts) },
                  { name: "Error", cell: ({ error }) => <bdi>{error}</bdi> },
                  { name: "", cell: (row) => <div class="row-buttons">{buttons(row.actions, { retry: retry(row) })}</div> },
                ]}
              />
            )}
            <Pager of="failed instances" cursor="failedAfter" next={next} />
          </div>
        </>
      )}
    </LivePanel>
  );
}
