import type { ComponentChildren } from "preact";
import { change, type Problem } from "./api";
import { useChange } from "./live";
import { Dialog, ErrorNotice } from "./parts";

interface ConfirmationProps {
  title: string;
  text: string;
  action: string;
  /** The path of the POST request, relative to /mesh/v1/. */
  path: string;
  onDone?: () => void;
  /** Handles a failed request, and returns the failure to show. */
  onFailure?: (failure: Problem) => Promise<Problem>;
  onClose: () => void;
  /** The label of the button that closes the dialog without sending the request. */
  dismiss?: string;
  /** The input fields from which the caller builds the path. */
  children?: ComponentChildren;
}

/** A dialog that asks for confirmation before it sends a request that cannot be undone. */
export function Confirmation({ title, text, action, path, onDone, onFailure, onClose, dismiss = "Cancel", children }: ConfirmationProps) {
  const { run, busy, failure } = useChange();
  const submit = () =>
    run(() =>
      change(path, { method: "POST" }).then(
        () => (onClose(), onDone?.()),
        async (problem) => Promise.reject((await onFailure?.(problem)) ?? problem),
      ),
    );
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{text}</p>
      {children}
      <ErrorNotice failure={failure} />
      <div class="buttons">
        <button onClick={onClose}>{dismiss}</button>
        <button class="danger" aria-disabled={busy} onClick={submit}>
          {action}
        </button>
      </div>
    </Dialog>
  );
}
