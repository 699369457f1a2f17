import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { change, type Change, LostReply, type Problem } from "./api";
import { setting, settings } from "./format";
import { useChange } from "./live";
import { ErrorNotice, Table, Warnings } from "./parts";
import type { Applied, Difference, Preview, Revision } from "./types";

const AUTHOR_KEY = "actormesh.author";

export interface EditorProps {
  /** The path of the policy, relative to /mesh/v1/. */
  path: string;
  /** The revision that the page shows as active. */
  current: Revision;
  onApplied: (applied: Applied) => void;
}

/** An editor for the runtime settings of a policy. It follows the active revision until the user types. */
export function PolicyEditor({ name, path, current, onApplied }: EditorProps & { name: string }) {
  const [edit, setEdit] = useState({ text: "", base: 0, applied: true });
  // Applied text remains until the page has loaded its revision, so that the previous settings do not reappear.
  const { text, base } = edit.applied && current.revision >= edit.base ? { text: settings(current.settings), base: current.revision } : edit;
  return (
    <ChangeForm
      action="Apply"
      // The API rejects an empty body, which could be an accidentally empty file. Here, the preview shows what is deleted.
      request={{ method: "PUT", body: text.trim() === "" ? "{}" : text }}
      {...{ path, current, base }}
      onApplied={(applied) => {
        const base = applied.revision;
        // The user may have typed while the request was in flight.
        setEdit((latest) => (latest.applied || latest.text === text ? { text, base, applied: true } : { ...latest, base }));
        onApplied(applied);
      }}
    >
      <label>
        Runtime settings, which override <code>actormesh.services.{name}</code>
        <textarea
          rows={7}
          spellcheck={false}
          placeholder={'deadline = 2 s\nroutes = [{ to = "version:2.0" }]'}
          value={text}
          onInput={(event) => setEdit({ text: event.currentTarget.value, base, applied: false })}
        />
      </label>
    </ChangeForm>
  );
}

interface ChangeFormProps extends EditorProps {
  action: string;
  request: Change;
  /** The revision that was active when the user began the change. */
  base: number;
  /** Closes the enclosing dialog. A form in a dialog loads its first preview immediately. */
  onCancel?: () => void;
  children: ComponentChildren;
}

/** Previews a policy change and applies it. A preview is valid only for the request and the revision that it was loaded for. */
export function ChangeForm({ action, path, request, current, base, onApplied, onCancel, children }: ChangeFormProps) {
  const [author, setAuthor] = useState(localStorage.getItem(AUTHOR_KEY) ?? "");
  const [previewed, setPreviewed] = useState<{ subject: string; preview: Preview }>();
  /** The revision that a write without a reply would have created. */
  const [unconfirmed, setUnconfirmed] = useState<number>();
  const { run, busy, failure } = useChange();
  const maybeOwn = current.revision === unconfirmed;
  const subject = JSON.stringify([path, request, current.revision]);
  const preview = previewed?.subject === subject ? previewed.preview : undefined;
  const send = <T,>(dryRun: boolean) => {
    const headers = {
      "Content-Type": "text/plain; charset=utf-8",
      "If-Match": `"${current.revision}"`,
      "X-Author": `UTF-8''${encodeURIComponent(author.trim() || "dashboard")}`,
    };
    return change<T>(dryRun ? `${path}${path.includes("?") ? "&" : "?"}dryRun=true` : path, { ...request, headers, dryRun });
  };
  const loadPreview = () =>
    run(async () => {
      setPreviewed(undefined);
      setPreviewed({ subject, preview: await send<Preview>(true).catch(previewFromFailure) });
    });
  const apply = () =>
    run(async () => {
      const applied = await send<Applied>(false).catch((problem) => {
        setUnconfirmed((earlier) => (problem instanceof LostReply ? current.revision + 1 : earlier));
        throw problem;
      });
      setUnconfirmed(undefined);
      onApplied(applied);
      setPreviewed(undefined);
    });
  useEffect(() => onCancel && loadPreview(), []);
  return (
    <form class="editor" onSubmit={(event) => (event.preventDefault(), loadPreview())}>
      {children}
      <ErrorNotice failure={maybeOwn && failure instanceof LostReply ? undefined : failure} />
      {current.revision > base && !busy && (
        <p class="notice warn" role="status">
          {maybeOwn
            ? `The reply was lost, so your change may have been applied: revision ${current.revision} by ${current.author} is now active.`
            : `Meanwhile, ${current.author} has applied revision ${current.revision}. Your change would replace it.`}
        </p>
      )}
      {preview && <Findings preview={preview} />}
      <div class="buttons">
        <label class="author">
          Your name
          <input
            value={author}
            maxLength={60}
            onInput={({ currentTarget: { value } }) => (setAuthor(value), localStorage.setItem(AUTHOR_KEY, value))}
          />
        </label>
        {onCancel && <button type="button" onClick={onCancel}>Cancel</button>}
        <button aria-disabled={busy}>Preview changes</button>
        <button type="button" class="main" aria-disabled={busy} disabled={preview?.problems.length !== 0} onClick={apply}>
          {action}
        </button>
      </div>
    </form>
  );
}

/** Extracts the preview from a failed dry run. For an invalid policy, the error response contains the preview. */
function previewFromFailure(failure: Problem): Preview {
  const body = failure.body as Preview | null;
  if (body?.problems) {
    return body;
  }
  throw failure;
}

function Findings({ preview }: { preview: Preview }) {
  const sameNodes = new Set(preview.differences.map((each) => each.nodes.join())).size < 2;
  return (
    <div class="findings" role="status">
      {preview.problems.map((problem) => (
        <p class="notice bad">{problem}</p>
      ))}
      <Warnings of={{ warnings: preview.warnings }} />
      {Object.entries(preview.missing).map(([node, reason]) => (
        <p class="notice warn">
          Not validated by {node}: {reason}
        </p>
      ))}
      {preview.problems.length === 0 && preview.differences.length === 0 && (
        <p class="notice">No settings would change.</p>
      )}
      {preview.differences.length > 0 && (
        <Table
          label="Changes"
          rows={preview.differences}
          id={(row) => `${row.service} ${row.key} ${row.nodes}`}
          columns={[
            { name: "Setting", cell: (row) => <code>{row.key}</code> },
            { name: "Current", cell: (row) => <del>{setting(row.now)}</del> },
            { name: "New", cell: (row) => <ins>{setting(row.then)}</ins> },
            ...(sameNodes ? [] : [{ name: "Nodes", cell: (row: Difference) => row.nodes.join(", ") }]),
          ]}
        />
      )}
    </div>
  );
}
