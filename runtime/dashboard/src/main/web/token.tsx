import { useEffect, useState } from "preact/hooks";
import { onTokenNeeded, Problem } from "./api";
import { Dialog } from "./parts";

interface Prompt {
  reason: string;
  resolve: (token: string) => void;
  cancel: () => void;
}

/** The dialog that prompts for an admin token when the node requires one. The token is stored until the tab is closed. */
export function TokenDialog() {
  const [prompt, setPrompt] = useState<Prompt | null>(null);
  const [token, setToken] = useState("");
  useEffect(() => {
    onTokenNeeded(
      (reason) =>
        new Promise((resolve, reject) => {
          const cancel = () => reject(new Problem(401, "An admin token is required."));
          setPrompt({ reason, resolve, cancel });
        }),
    );
  }, []);
  if (!prompt) {
    return null;
  }
  const close = () => {
    prompt.cancel();
    setPrompt(null);
  };
  const submit = (event: Event) => {
    event.preventDefault();
    prompt.resolve(token.trim());
    setToken("");
    setPrompt(null);
  };
  return (
    <Dialog title="Admin token" onClose={close}>
      <form onSubmit={submit}>
        <p>
          {prompt.reason
            ? `${prompt.reason} Enter a different token.`
            : "Enter a token from actormesh.admin.token-file, or the one that meshctl token prints."}
        </p>
        <label>
          Token
          <input
            type="password"
            required
            autocomplete="off"
            value={token}
            onInput={(event) => setToken(event.currentTarget.value)}
          />
        </label>
        <p class="quiet">The token is stored until you close this tab.</p>
        <div class="buttons">
          <button type="button" onClick={close}>
            Cancel
          </button>
          <button class="main">Continue</button>
        </div>
      </form>
    </Dialog>
  );
}
