import { useEffect, useRef, useState } from "preact/hooks";
import { get, Problem } from "./api";
import { PolicyEditor, sendChange } from "./editor";
import { ago, setting, settings } from "./format";
import { Dialog, Empty, Loaded, Panel, Table } from "./parts";
import type { Live } from "./live";
import type { Applied, Policy, PolicyValue, Revision } from "./types";

const NO_SETTINGS = "no runtime settings; only the configuration files apply";

/** Loads a service's policy and its revisions. Also returns a function that reloads them. */
function usePolicy(name: string): [Live<[Policy, Revision[]]>, () => void] {
  const [live, setLive] = useState<Live<[Policy, Revision[]]>>({ at: 0 });
  const [reloadCount, setReloadCount] = useState(0);
  useEffect(() => {
    const controller = new AbortController();
    const path = `policies/${encodeURIComponent(name)}`;
    Promise.all([get<Policy>(path, controller.signal), history(path, controller.signal)])
      .then((data) => setLive({ data, at: Date.now() }))
      .catch((failure: Problem) => controller.signal.aborted || setLive((before) => ({ ...before, failure })));
    return () => controller.abort();
  }, [name, reloadCount]);
  return [live, () => setReloadCount((count) => count + 1)];
}

/** Returns the revisions of a policy, most recent first, or an empty list if it was never changed at runtime. */
async function history(path: string, signal: AbortSignal): Promise<Revision[]> {
  const { policies } = await get<{ policies: { name: string }[] }>("policies", signal);
  const name = decodeURIComponent(path.slice("policies/".length));
  if (!policies.some((policy) => policy.name === name)) {
    return [];
  }
  const { revisions } = await get<{ revisions: Revision[] }>(`${path}/history`, signal);
  return [...revisions].sort((a, b) => b.revision - a.revision);
}

/** The effective policy of a service, with its revision history and an editor. */
export function PolicyPanel({ name }: { name: string }) {
  const [live, reload] = usePolicy(name);
  const [applied, setApplied] = useState<Applied | null>(null);
  const onApplied = (latest: Applied) => (setApplied(latest), reload());
  return (
    <Loaded live={live}>
      {([policy, revisions]) => (
        <>
          {applied && <Outcome applied={applied} />}
          <div class="columns even">
            <Panel title="Edit policy" note="applies immediately to all nodes">
              <PolicyEditor
                key={`${name} ${policy.revision}`}
                name={name}
                revision={policy.revision}
                settings={settings(revisions[0]?.settings ?? "")}
                onApplied={onApplied}
              />
            </Panel>
            <Panel title="History" note={revisions.length > 0 && `revision ${revisions[0]!.revision} is active`}>
              <History name={name} revisions={revisions} onApplied={onApplied} />
            </Panel>
          </div>
          <Panel title="Effective policy">
            <Values policy={policy} />
          </Panel>
        </>
      )}
    </Loaded>
  );
}

/** Shows how many nodes have applied a change, and why the other nodes have not. */
function Outcome({ applied }: { applied: Applied }) {
  const missing = Object.entries(applied.missing);
  const element = useRef<HTMLParagraphElement>(null);
  // The form that had the focus has been remounted, so the focus moves to this message.
  useEffect(() => element.current?.focus(), [applied]);
  return (
    <p ref={element} tabIndex={-1} class={`notice ${missing.length === 0 ? "good" : "warn"}`}>
      Revision {applied.revision} is active on {applied.applied.replace("/", " of ")} nodes.
      {missing.map(([node, reason]) => `\n${node}: ${reason}`)}
    </p>
  );
}

function Values({ policy }: { policy: Policy }) {
  const [filter, setFilter] = useState("");
  const [all, showAll] = useState(false);
  const rows = [
    ...entries("", policy.values ?? {}),
    ...Object.entries(policy.operations ?? {}).flatMap(([operation, values]) =>
      entries(`operations.${operation}.`, values).filter(([, value]) => value.level === "operation" || value.level === "contract"),
    ),
  ];
  const shown = rows.filter(
    ([key, value]) => (all || filter || value.level !== "default") && key.toLowerCase().includes(filter.toLowerCase()),
  );
  return (
    <>
      <div class="tools">
        <input
          type="search"
          placeholder="Find a setting"
          aria-label="Find a setting"
          value={filter}
          onInput={(event) => setFilter(event.currentTarget.value)}
        />
        <label class="check">
          <input type="checkbox" checked={all} onChange={(event) => showAll(event.currentTarget.checked)} />
          Show defaults
        </label>
      </div>
      {shown.length === 0 ? (
        <Empty title={filter ? "No matching settings" : "All defaults"}>
          {!filter && "This service uses only default settings."}
        </Empty>
      ) : (
        <div class="settings">
          <Table
            label="Effective policy"
            rows={shown}
            id={([key]) => key}
            columns={[
              { name: "Setting", cell: ([key]) => <code>{key}</code> },
              { name: "Value", cell: ([, value]) => <code class="value">{setting(value.value)}</code> },
              { name: "Level", cell: ([, value]) => <span class="quiet">{value.level}</span> },
              { name: "Origin", cell: ([, value]) => <span class="quiet">{value.origin}</span> },
            ]}
          />
        </div>
      )}
    </>
  );
}

function entries(prefix: string, values: Record<string, PolicyValue>): [string, PolicyValue][] {
  return Object.entries(values).map(([key, value]) => [prefix + key, value]);
}

function History(props: { name: string; revisions: Revision[]; onApplied: (applied: Applied) => void }) {
  const [rollbackTarget, setRollbackTarget] = useState<Revision | null>(null);
  if (props.revisions.length === 0) {
    return <Empty title="No runtime changes">Only the configuration files apply.</Empty>;
  }
  return (
    <>
      <ol class="revisions">
        {props.revisions.map((revision, index) => (
          <li key={revision.revision}>
            <div>
              <strong>{revision.revision}</strong>
              <span>
                {revision.author}, <time dateTime={revision.at}>{ago(revision.at)} ago</time>
              </span>
              {index > 0 && (
                <button class="small" onClick={() => setRollbackTarget(revision)} aria-label={`Roll back to revision ${revision.revision}`}>
                  Roll back
                </button>
              )}
            </div>
            <pre>{settings(revision.settings) || NO_SETTINGS}</pre>
          </li>
        ))}
      </ol>
      {rollbackTarget && <RollBack {...props} revision={rollbackTarget} onClose={() => setRollbackTarget(null)} />}
    </>
  );
}

function RollBack(props: { name: string; revision: Revision; onApplied: (applied: Applied) => void; onClose: () => void }) {
  const [problem, setProblem] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async () => {
    if (busy) {
      return;
    }
    setBusy(true);
    try {
      const path = `policies/${encodeURIComponent(props.name)}/rollback?revision=${props.revision.revision}`;
      const applied = await sendChange<Applied>(path, "POST");
      props.onClose();
      props.onApplied(applied);
    } catch (failure) {
      setProblem((failure as Problem).message);
      setBusy(false);
    }
  };
  return (
    <Dialog title={`Roll back to revision ${props.revision.revision}?`} onClose={props.onClose}>
      <p>The following settings will be restored on all nodes and apply to all new calls:</p>
      <pre>{settings(props.revision.settings) || NO_SETTINGS}</pre>
      {problem && (
        <p class="notice bad" role="alert">
          {problem}
        </p>
      )}
      <div class="buttons">
        <button onClick={props.onClose}>Cancel</button>
        <button class="main" aria-disabled={busy} onClick={submit}>
          Roll back
        </button>
      </div>
    </Dialog>
  );
}
