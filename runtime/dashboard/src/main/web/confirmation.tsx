import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { change, type Problem } from "./api";
import { Dialog } from "./parts";

interface ConfirmationProps {
  title: string;
  text: string;
  action: string;
  /** The path of the POST request, relative to /mesh/v1/. */
  path: string;
  onDone: () => void;
  onClose: () => void;
  /** The label of the button that closes the dialog without sending the request. */
  dismiss?: string;
  /** The input fields from which the caller builds the path. */
  children?: ComponentChildren;
}

/** A dialog that asks for confirmation before it sends a request that cannot be undone. */
export function Confirmation({ title, text, action, path, onDone, onClose, dismiss = "Cancel", children }: ConfirmationProps) {
  const [problem, setProblem] = useState("");
  const [busy, setBusy] = useState(false);
  const submit = async () => {
    if (busy) {
      return;
    }
    setBusy(true);
    try {
      await change(path, { method: "POST" });
      onClose();
      onDone();
    } catch (failure) {
      setProblem((failure as Problem).message);
      setBusy(false);
    }
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <p>{text}</p>
      {children}
      {problem && (
        <p class="notice bad" role="alert">
          {problem}
        </p>
      )}
      <div class="buttons">
        <button onClick={onClose}>{dismiss}</button>
        <button class="danger" aria-disabled={busy} onClick={submit}>
          {action}
        </button>
      </div>
    </Dialog>
  );
}
