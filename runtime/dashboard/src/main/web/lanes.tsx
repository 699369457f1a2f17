import { useState } from "preact/hooks";
import { change, get, type Problem } from "./api";
import { Confirmation } from "./confirmation";
import { count, duration } from "./format";
import { CurrentLimits, LaneLimits } from "./lane-limits";
import { ON_DEMAND, useChange, useLive } from "./live";
import { Empty, ErrorNotice, LivePanel, State, Table, type Tone } from "./parts";
import { setQuery, useRoute } from "./route";
import type { Lane, Lanes as LanePage } from "./types";
import { Pager } from "./work";

const TONES: Record<Lane["status"], Tone> = { paused: "warn", saturated: "warn", active: "good", retrying: "warn", idle: "idle" };
const LABELS: Record<Lane["actions"][number], string> = { pause: "Pause", resume: "Resume", limit: "Limit", reset: "Reset" };

/** A page of the lanes of a consumer, or the lane that the URL selects. `owner` is the consumer's name. */
export function Lanes({ owner }: { owner: string }) {
  const { lane: selected = "", lanesAfter = "" } = useRoute().query;
  const base = `lanes/${encodeURIComponent(owner)}`;
  const live = useLive<LanePage>(`${base}?${new URLSearchParams(selected ? { lane: selected } : { after: lanesAfter, limit: "20" })}`, ON_DEMAND);
  // A dialog keeps the lane as the user saw it, because its request names that revision.
  const [dialog, setDialog] = useState<{ action: string; lane: Lane }>();
  const { run, failure } = useChange();
  const path = (action: string, lane: Lane) => `${base}/${action}?lane=${encodeURIComponent(lane.name)}`;
  const act = (action: string, lane: Lane) =>
    action === "limit" || action === "reset" ? setDialog({ action, lane }) : run(() => change(path(action, lane), { method: "POST" }));
  const checkedPath = dialog ? `${path(dialog.action, dialog.lane)}&revision=${encodeURIComponent(dialog.lane.revision)}` : "";
  // After a conflict, the dialog shows the new limits, and its next request names their revision.
  const onFailure = async (problem: Problem) => {
    if (problem.status === 409) {
      const { lanes } = await get<LanePage>(`${base}?lane=${encodeURIComponent(dialog!.lane.name)}`);
      setDialog((open) => (open && open === dialog ? { ...open, lane: lanes[0]! } : open));
    }
    return problem;
  };
  const close = () => setDialog(undefined);
  return (
    <>
      <LivePanel title="Lanes" note="ordered by name" live={live} tools={<LaneSearch key={selected} selected={selected} />}>
        {({ lanes, next }) => (
          <>
            <ErrorNotice failure={failure} />
            {lanes.length === 0 ? (
              <Empty title="No lanes to show">A lane is listed while it has jobs, retrying or failed instances, its own limits or a pause.</Empty>
            ) : (
              <LaneTable lanes={lanes} onAction={act} />
            )}
            <Pager of="lanes" cursor="lanesAfter" next={next} />
          </>
        )}
      </LivePanel>
      {dialog?.action === "limit" && <LaneLimits lane={dialog.lane} path={checkedPath} onFailure={onFailure} onClose={close} />}
      {dialog?.action === "reset" && (
        <Confirmation
          title={`Reset the limits of ${dialog.lane.name}?`}
          text="The lane returns to the limits that the application declares."
          action="Reset limits"
          path={checkedPath}
          onFailure={onFailure}
          onClose={close}
        >
          <CurrentLimits lane={dialog.lane} />
        </Confirmation>
      )}
    </>
  );
}

/** A form that selects any lane, including an idle one, for this panel and for the failed instances. */
function LaneSearch({ selected }: { selected: string }) {
  const [lane, setLane] = useState(selected);
  return (
    <form class="lane-search" onSubmit={(event) => (event.preventDefault(), setQuery({ lane }))}>
      <input type="search" aria-label="Lane" placeholder="Lane" autocapitalize="none" value={lane} onInput={(event) => setLane(event.currentTarget.value)} />
      <button>Find</button>
      {selected && (
        <button type="button" onClick={() => setQuery({})}>
          All lanes
        </button>
      )}
    </form>
  );
}

function LaneTable({ lanes, onAction }: { lanes: Lane[]; onAction: (action: string, lane: Lane) => void }) {
  return (
    <Table
      label="Lanes"
      rows={lanes}
      id={(lane) => lane.name}
      columns={[
        {
          name: "Lane",
          cell: ({ name }) => (
            <a href={`${location.hash.split("?")[0]}?lane=${encodeURIComponent(name)}`}>
              <bdi>{name}</bdi>
            </a>
          ),
        },
        { name: "Status", cell: ({ status }) => <State tone={TONES[status]}>{status}</State> },
        { name: "Waiting", numeric: true, cell: (lane) => count(lane.waiting) + (lane.moreWaiting ? "+" : "") },
        { name: "Oldest", numeric: true, cell: ({ oldestMs }) => (oldestMs === undefined ? "–" : duration(oldestMs)) },
        { name: "Running", numeric: true, cell: (lane) => `${count(lane.running)} of ${count(lane.concurrency)}` },
        { name: "Retrying", numeric: true, cell: (lane) => count(lane.retrying) + (lane.moreRetrying ? "+" : "") },
        { name: "Failed", numeric: true, cell: ({ failed }) => <span class={failed > 0 ? "fails" : undefined}>{count(failed)}</span> },
        { name: "Rate", cell: (lane) => lane.rate ?? "unlimited" },
        { name: "Limits", cell: (lane) => (lane.customLimits ? "custom" : "declared") },
        {
          name: "",
          cell: (lane) => (
            <div class="row-buttons">
              {lane.actions.map((action) => (
                <button aria-label={`${LABELS[action]} ${lane.name}`} onClick={() => onAction(action, lane)}>
                  {LABELS[action]}
                </button>
              ))}
            </div>
          ),
        },
      ]}
    />
  );
}
